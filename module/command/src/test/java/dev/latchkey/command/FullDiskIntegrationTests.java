package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.machine.Machine;
import dev.latchkey.test.internal.process.JavaProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A subcommand that cannot write a whole file leaves all files as they were. */
final class FullDiskIntegrationTests {

  /** More than the 2,048 bytes that a file can have. */
  private static final String LONG_COMMENT = "# comment\n".repeat(300);

  @TempDir private Path home;

  private SealedProject shop;

  @BeforeEach
  void createProject() {
    Machine.requireUnix("ulimit");
    shop = new SealedProject(home);
    shop.useKey("first.key");
  }

  @Test
  void migrateTakesBackItsSecretsAndEarlierFiles() throws Exception {
    shop.configure("spring.datasource.password=Zk48qLp2-db\n");
    shop.files.resource(
        "application-prod.properties", LONG_COMMENT + "mail.password=Zk48qLp2-mail");

    assertChangesNothing("migrate --apply --profiles prod", "application-prod.properties");
  }

  @Test
  void initTakesBackItsKeysAndDirectories() throws Exception {
    shop.files.resource("application.properties", "spring.application.name=shop\n");
    shop.files.resource("application-live.properties", LONG_COMMENT);

    assertChangesNothing(
        "init --profiles live --no-server --used-before no --apply", "application-live.properties");
  }

  @Test
  void rekeyTakesBackItsKey() throws Exception {
    shop.put("secret/tls key", "a".repeat(3000));

    assertChangesNothing("secret rekey --key-file ~/second.key", "prod.sealed");
  }

  private void assertChangesNothing(String line, String file) throws Exception {
    Map<Path, String> before = files();
    ProcessBuilder java = JavaProcess.of("-XX:-UsePerfData", LatchkeyCommand.class.getName());
    java.command().addAll(List.of(line.split(" ", -1)));
    java.command().addAll(0, List.of("sh", "-c", "ulimit -f 4; exec \"$@\"", "sh"));
    java.environment().putAll(shop.variables);
    java.environment().put("LC_ALL", "C");

    Run run = Terminal.execute(java.directory(shop.files.directory().toFile()), "");

    assertThat(run.out())
        .contains(file + " cannot be written: File too large", "were undone")
        .doesNotContain("permission", "Wrote the master key");
    assertThat(run.code()).isOne();
    assertThat(files()).isEqualTo(before);
  }

  private Map<Path, String> files() throws IOException {
    Map<Path, String> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(home)) {
      for (Path each : all.toList()) {
        files.put(each, Files.isDirectory(each) ? "" : Files.readString(each, ISO_8859_1));
      }
    }
    return files;
  }
}
