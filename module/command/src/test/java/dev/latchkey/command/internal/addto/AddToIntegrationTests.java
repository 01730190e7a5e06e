package dev.latchkey.command.internal.addto;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.machine.Machine;
import dev.latchkey.test.internal.process.JavaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Starts the class as the script does. {@code AddToTests} compares the effective POMs. */
class AddToIntegrationTests {

  @Test
  void editsALinkedPomFromTheRunnableJar(@TempDir Path directory) throws Exception {
    Machine.requireUnix("symbolic links and permissions");
    Path file = Files.writeString(directory.resolve("shared.xml"), "<project></project>");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw----"));
    Path link = Files.createSymbolicLink(directory.resolve("pom.xml"), file);
    String launcher = "org.springframework.boot.loader.launch.PropertiesLauncher";
    String main = "-Dloader.main=" + AddTo.class.getName();
    assertThat(Path.of("../../add-to")).content().contains(main + " " + launcher);

    Process process =
        JavaProcess.of(
                "-cp",
                System.getProperty("command.jar"),
                main,
                launcher,
                "../../distribution/project/maven.xml",
                directory.toString(),
                directory.toString())
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), UTF_8)).startsWith("Changed ");
    assertThat(process.waitFor()).isZero();
    assertThat(link).isSymbolicLink();
    assertThat(file).content().contains("latchkey-spring-boot-starter");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-rw----");
  }
}
