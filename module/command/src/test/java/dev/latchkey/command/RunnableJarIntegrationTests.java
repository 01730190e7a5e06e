package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.machine.Machine;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged command, in a process of its own. */
class RunnableJarIntegrationTests {

  @TempDir private Path project;

  @Test
  void printsOnlyThePolicy() throws Exception {
    Files.writeString(
        project.resolve("application.yml"),
        "{spring.application.name: shop, latchkey.keysets.orders.template: AES256_GCM}");

    Run run = run("policy");

    assertThat(run.err()).isEmpty();
    assertThat(run.code()).isZero();
    assertThat(run.out().lines()).isNotEmpty().allMatch(line -> line.startsWith("path \""));
  }

  @Test
  void endsWithTheExitCodeOfTheCommandAndAdvisesTheJar() throws Exception {
    Files.writeString(
        project.resolve("application.yml"), "spring.datasource.url: jdbc:mysql://a/b");

    Run run = run("database", "postgres");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).containsPattern("`java -jar .*-exec.jar'? database mysql`");
  }

  @Test
  void launcherOfTheArchiveRunsThroughALinkOnThePath(@TempDir Path home) throws Exception {
    Path bin = Archive.unpack(home.resolve("my tools"));
    Files.createSymbolicLink(home.resolve("latchkey"), home.relativize(bin.resolve("latchkey")));
    Files.writeString(project.resolve("application.yml"), "db.password: Zk48qLp2-one");
    ProcessBuilder shell = Machine.sh("-c", "latchkey --version && latchkey migrate --path 'a/b'");
    shell.environment().merge("PATH", home.toString(), (path, first) -> first + ":" + path);
    shell.environment().put("JAVA_HOME", System.getProperty("java.home"));

    Run run = Terminal.execute(shell.directory(project.toFile()), "");

    assertThat(run.out())
        .startsWith("latchkey " + Archive.VERSION + "\n")
        .contains("\n    latchkey migrate --path a/b --apply\n");
    String commit = System.getProperty("command.commit", ""); // empty in a source archive
    assertThat(run.out().lines().filter(it -> it.startsWith("commit ")).toList())
        .isEqualTo(commit.isEmpty() ? List.of() : List.of("commit " + commit));
    assertThat(bin.resolve("latchkey.cmd")).content().startsWith("@echo off\r\n");
  }

  @Test
  void launcherOfTheArchiveTellsAnOlderJavaWhichOneItNeeds(@TempDir Path home) throws Exception {
    ProcessBuilder shell = Machine.sh(Archive.unpack(home).resolve("latchkey").toString(), "-V");
    shell.environment().put("JAVA_HOME", System.getProperty("java.home"));
    shell.environment().put("JAVA_OPTS", OlderJava.option(home));

    Run run = Terminal.execute(shell.directory(project.toFile()), "");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out())
        .hasLineCount(1)
        .startsWith(OlderJava.REFUSAL + System.getProperty("java.home"));
  }

  @Test
  void startsWithAClassThatJava8CanLoad() throws IOException {
    try (JarFile jar = new JarFile(System.getProperty("command.jar"))) {
      String main = jar.getManifest().getMainAttributes().getValue("Main-Class");
      byte[] bytes =
          jar.getInputStream(jar.getEntry(main.replace('.', '/') + ".class")).readAllBytes();

      assertThat(ClassFile.of().parse(bytes).majorVersion()).isEqualTo(ClassFile.JAVA_8_VERSION);
    }
  }

  private Run run(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("-jar", System.getProperty("command.jar")));

    command.addAll(List.of(arguments));
    Path errors = project.resolve("errors");
    Process process =
        JavaProcess.of(command).directory(project.toFile()).redirectError(errors.toFile()).start();
    String output = new String(process.getInputStream().readAllBytes());
    return new Run(process.waitFor(), output, Files.readString(errors));
  }
}
