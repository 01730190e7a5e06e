package dev.latchkey.samples.database;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;

/** The sample's key file, with its keysets on a database server. */
class KeyFileIntegrationTests {

  @AutoClose private final EmbeddedPostgres database;

  @TempDir Path home;

  KeyFileIntegrationTests() throws IOException {
    database = EmbeddedPostgres.start();
  }

  @Test
  void storesNothingOnAPlatformAndNamesAWayForAThrowawayStack() throws Exception {
    String refusal = deploy("DYNO", 1);

    assertThat(refusal).contains("HEROKU", "latchkey.kms.type=master-key");
    assertThat(home.resolve(".config")).doesNotExist();
    assertThat(
            new JdbcTemplate(database.getPostgresDatabase())
                .queryForList("select name from latchkey_keysets", String.class))
        .containsExactly("latchkey");
    deploy(
        "DYNO",
        0,
        refusal
            .lines()
            .filter(it -> it.endsWith("=memory"))
            .map(it -> "--" + it.strip())
            .toArray(String[]::new));
  }

  @Test
  void startsInAContainerWhoseLogAndStatusWarnAgainstARestart() throws Exception {
    assertThat(deploy("container", 0)).containsOnlyOnce("DO NOT RESTART");

    assertThat(deploy("container", 4, "--latchkey.action=status"))
        .contains("DO NOT RESTART", "notes.key");
  }

  @Test
  void createsTheKeyOfATestThatRunsOnAPlatform() {
    DatabaseApplicationTests.start(
            "--spring.main.cloud-platform=kubernetes",
            "--spring.datasource.url=" + database.getJdbcUrl("postgres", "postgres"),
            "--latchkey.store.file.key=" + home.resolve("notes.key"))
        .close();

    assertThat(home.resolve("notes.key")).isNotEmptyFile();
  }

  /** Runs the sample without its tests and its web server, so that it exits after its startup. */
  private String deploy(String variable, int exitCode, String... arguments) throws Exception {
    Path log = home.resolve("log");
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Duser.home=" + home,
            "-cp",
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.endsWith("test-classes"))
                .collect(joining(File.pathSeparator)),
            DatabaseApplication.class.getName(),
            "--spring.profiles.active=prod",
            "--spring.main.web-application-type=none",
            "--spring.datasource.url=" + database.getJdbcUrl("postgres", "postgres"));
    java.command().addAll(List.of(arguments));
    java.environment().keySet().retainAll(List.of("SystemRoot"));
    java.environment().put(variable, "1");
    Process process = java.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      assertThat(process.waitFor(3, TimeUnit.MINUTES)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(log)).isEqualTo(exitCode);
      return Files.readString(log);
    } finally {
      process.destroyForcibly();
    }
  }
}
