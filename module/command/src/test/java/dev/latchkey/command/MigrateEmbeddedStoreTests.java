package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.util.TestPropertyValues;

/** The store of a developer's machine takes no secret that a server needs. */
class MigrateEmbeddedStoreTests {

  private static final String MAIN = "spring.application.name=shop\nspring.profiles.active=dev\n";

  @TempDir private Path home;

  private TestProject project;

  @BeforeEach
  void create() {
    project = new TestProject(home.resolve("shop")).resource("application.properties", MAIN);
  }

  @Test
  void productionGetsItsSecretAfterStagingAndDevelopment() throws Exception {
    for (String each : List.of("dev", "staging", "prod")) {
      project.resource("application-%s.properties".formatted(each), "db.password=Zk48qLp2-" + each);
    }
    String answers = " --no-server --secrets-only --used-before no --apply";
    run("init --profiles staging" + answers);
    Run staging = run("migrate --profiles staging --apply");

    assertThat(staging.out())
        .containsPattern(
            "Left as they are:\n.*: not moved, since the profile dev has another store\n")
        .containsPattern(
            "To do by hand:\n.*application-prod.*`latchkey init --profiles prod .*`latchkey migrate ");

    List<String> advice = Terminal.advisedBy(run("migrate --apply"));

    assertThat(plaintext()).contains("Zk48qLp2-prod").doesNotContain("Zk48qLp2-dev");
    assertThat(advice.get(0)).startsWith("latchkey init --profiles prod");
    terminal().type(advice.get(0) + answers);
    assertThat(terminal().type(advice.get(1)).out()).contains("Wrote secret/shop/prod");
    assertThat(plaintext()).doesNotContain("Zk48qLp2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | dev    | application-prod.yml       | a.password: SECRET
          false | dev    | application.yml            | ON: prod;a.password: SECRET
          false | dev    | application.yml            | a.password: SECRET;---;ON: prod;b: c
          false | dev    | application.yml            | spring.profiles.group.prod: db;---;ON: db;a.password: SECRET
          false | dev    | application.yml            | spring.config.activate.on-cloud-platform: kubernetes;a.password: SECRET
          true  | dev    | application.yml            | a.password: SECRET
          true  | dev    | application.yml            | ON: "!prod";a.password: SECRET
          true  | dev    | application-laptop.yml     | latchkey.store.type: file;a.password: SECRET
          """)
  void takesOnlyWhatNoServerMayUse(boolean moves, String profiles, String file, String lines)
      throws IOException {
    project
        .resource("application-dev.properties", "latchkey.store.type=file")
        .resource(
            file,
            lines
                .replace(";", "\r\n")
                .replace("ON", "spring.config.activate.on-profile")
                .replace("SECRET", "Zk48qLp2-x"));

    Run run = run("migrate --apply --profiles " + profiles);

    assertThat(plaintext().contains("Zk48qLp2-x")).as(run.out()).isNotEqualTo(moves);
    assertThat(run.out().matches("(?s).*not moved[^\n]*`latchkey migrate .*")).isNotEqualTo(moves);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          false | dev    | application-test.yml       | a.password: SECRET
          false | dev    | application.yml            | ON: [dev, prod];a.password: SECRET
          false | dev    | application.yml            | ON: prod & eu;a.password: SECRET
          false | dev    | application.yml            | ON: "!dev";a.password: SECRET
          false | dev    | application.yml            | a.password: SECRET;---;ON: dev;a.password: ''
          true  | dev    | application.yml            | a.password: SECRET;---;ON: prod;a.password: ${DB}
          true  | dev    | application-local.yml      | a.password: SECRET
          true  | dev    | application.yml            | spring.profiles.group.dev: db;---;ON: db;a.password: SECRET
          true  | dev,db | application-db.yml         | a.password: SECRET
          """)
  void takesOnlyWhatNoServerMayUseInFurtherCases(
      boolean moves, String profiles, String file, String lines) throws IOException {
    takesOnlyWhatNoServerMayUse(moves, profiles, file, lines);
  }

  @Test
  void systemPropertyOfTheFirstGuideTakesNoSecretOfProduction() throws IOException {
    project
        .resource(
            "application.properties", "spring.application.name=shop\ndb.password=Zk48qLp2-dev")
        .resource("application-prod.properties", "db.password=Zk48qLp2-prod");

    Run run =
        TestPropertyValues.of("latchkey.store.type=file")
            .applyToSystemProperties(() -> run("migrate --apply"));

    assertThat(plaintext()).contains("Zk48qLp2-prod").doesNotContain("Zk48qLp2-dev");
    assertThat(run.out()).contains("the profile prod has no store", "init --profiles prod");
  }

  @Test
  void listsNothingToDoIfOnlyDevelopmentAndTestsKeepSecrets() throws IOException {
    project
        .resource("application-dev.properties", "db.password=Zk48qLp2-dev")
        .resource("application-test.properties", "db.password=Zk48qLp2-test")
        .resource("application-prod.properties", "db.password=Zk48qLp2-prod\nmq.password=changeme")
        .file("compose.yaml", "services.db.environment.DB_PASSWORD: Zk48qLp2-dev");
    run("init --profiles prod --no-server --secrets-only --used-before no --apply");

    assertThat(run("migrate --profiles prod").out())
        .contains("application-dev.properties:1", "compose.yaml", "mq.password")
        .doesNotContain("To do by hand");

    project.resource("application-staging.properties", "db.password=Zk48qLp2-staging");
    assertThat(run("migrate --profiles prod").out())
        .contains("To do by hand:\nsrc/main/resources/application-staging.properties:1");
  }

  private String plaintext() throws IOException {
    try (Stream<Path> files = Files.list(project.resource(""))) {
      return files.map(each -> contentOf(each.toFile())).collect(Collectors.joining());
    }
  }

  private Terminal terminal() {
    return new Terminal(
        Map.of(
            "HOME",
            home.toString(),
            "LATCHKEY_STORE_FILE_KEY",
            home.resolve("store.key").toString()));
  }

  private Run run(String line) {
    Run run =
        terminal()
            .latchkey(
                Stream.concat(
                        Stream.of(line.split(" ", -1)), Stream.of("--project", project.directory()))
                    .toArray());
    assertThat(run.code()).as("%s", run).isZero();
    return run;
  }
}
