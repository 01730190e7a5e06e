package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.FileSystemUtils;

/** What the command tells those who lack the embedded store of the first developer. */
class SecondCloneTests {

  private static final String STAYS = "stays on this machine";
  private static final String INIT =
      "init --profiles prod --no-server --secrets-only --used-before no --apply";

  @TempDir private Path home;

  private TestProject project;

  @BeforeEach
  void create() {
    project =
        new TestProject(home.resolve("my shop"))
            .resource("application.properties", "spring.application.name=shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "check --profiles dev"})
  void checkPrintsACommandForEachNeededSecretAndCreatesNothing(String line) throws Exception {
    project.resource(
        "application.properties",
        """
        spring.application.name=shop
        latchkey.keysets.orders.template=AES256_GCM
        a=${vault@secret/shop#db.password}
        b=${vault@secret/shop#api-key}
        c=${vault@secret/shop#api-key}
        d=${vault@secret/shop#optional:none}
        e=${vault@secret/shop?generate=32#random}
        #---
        spring.config.activate.on-profile=dev
        latchkey.store.type=file
        """);

    Run check = run(line);

    assertThat(check.code()).isOne();
    assertThat(check.err()).contains("There is no embedded store", "Store each secret");
    assertThat(home).isDirectoryNotContaining(each -> !each.equals(project.directory()));
    assertThat(project.directory().resolve(".latchkey")).doesNotExist();
    List<String> commands = Terminal.advisedBy(check);
    assertThat(commands).hasSize(3).allMatch(each -> each.startsWith("latchkey secret put "));
    assertThat(commands.get(2)).startsWith("latchkey secret put --missing");
    for (String each : commands) {
      typeWithValue(each);
    }
    assertThat(run(line).out()).contains("No problems");
  }

  @ParameterizedTest
  @CsvSource({
    "check, latchkey.keysets.orders.template=AES256_GCM, first startup",
    "check, a=${vault@database/creds/shop#password}, one of its engines issues",
    "check --profiles prod, a=${vault@secret/shop#key}, No store is configured"
  })
  void checkPrintsNoCommandThatWouldNotHelp(String line, String property, String reason) {
    project.resource("application.properties", property);

    Run check = run(line);

    assertThat(check.code()).isOne();
    assertThat(check.out() + check.err()).contains(reason).doesNotContain("secret put");
  }

  @Test
  void checkLooksForSecretsInASealedFileBesideTheMissingStore() throws Exception {
    run(INIT);
    project.resource(
        "application-dev.properties",
        """
        latchkey.store.type=file
        latchkey.sealed-file=classpath:prod.sealed
        latchkey.keysets.orders.template=AES256_GCM
        a=${vault@secret/shop#key}
        """);
    typeWithValue(Terminal.advisedBy(run("check --profiles dev")).get(0));

    Run check = run("check --profiles dev");

    assertThat(check.out()).contains("ok       vault@secret/shop#key");
    assertThat(check.err()).contains("first startup").doesNotContain("Store each secret");
  }

  @Test
  void migrateSaysThatTheEmbeddedStoreStaysOnThisMachine() throws Exception {
    project.resource(
        "application-dev.properties", "latchkey.store.type=file\ndb.password=Zk48qLp2");
    assertThat(run("migrate --profiles dev").out()).doesNotContain(STAYS);

    Run migrate = run("migrate --profiles dev --apply");

    assertThat(migrate.out()).contains(STAYS, "secret put --missing", "docs/reference/testing.md");
    FileSystemUtils.deleteRecursively(project.directory().resolve(".latchkey"));
    assertThat(run("check --profiles dev").out()).contains("put secret/shop/dev db.password");
  }

  @Test
  void migrateDoesNotSaySoOfASealedFile() {
    project.resource("application-prod.properties", "db.password=Zk48qLp2");
    run(INIT);

    assertThat(run("migrate --profiles prod --apply").out())
        .contains("Wrote secret/shop/prod")
        .doesNotContain(STAYS, "moved earlier");
  }

  @ParameterizedTest
  @CsvSource({
    "migrate --profiles prod --apply, b=1, No secret to move.",
    "migrate --profiles prod, b=1, No secret to move.",
    "migrate --profiles prod --apply, db.password=Zk48qLp2, No secret can be moved"
  })
  void migrateLeadsToTheSecretsThatAProfileLacks(String line, String ofDev, String result) {
    project
        .resource(
            "application.properties", "spring.application.name=shop\na=${vault@secret/shop#key}")
        .resource("application-dev.properties", ofDev);
    run(INIT);

    Run migrate = run(line);

    assertThat(migrate.code()).isZero();
    assertThat(migrate.out()).contains(result, "the secrets that this profile lacks");
    assertThat(Terminal.advisedBy(migrate))
        .last()
        .asString()
        .startsWith("latchkey secret put --missing --profiles prod");
    assertThat(run("secret put --missing --profiles prod").out())
        .contains("put secret/shop key --profiles prod");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a.uri      | mongodb://shop:SECRET@db/shop           | a.uri-secret-part
          a.uri      | ${URI:mongodb://shop:SECRET@db/shop}    | a.uri-secret-part
          a.uri      | mongodb://shop:${PASSWORD:SECRET}@db/a  | a.uri-secret-part
          a.config   | Login required password="SECRET";       | a.config-secret-part
          a.uri      | amqp://u:${vault@a/b#a.uri}@h,amqp://u:SECRET@i | a.uri-secret-part-2
          a.password | SECRET                                  | a.password
          a.password | ${PASSWORD:SECRET}                      | a.password
          a.password | ${PASSWORD:${OLD_PASSWORD:SECRET}}      | a.password
          """)
  void fieldSaysIfItHasOnlyAPartOfTheValue(String property, String value, String field) {
    String lines =
        "spring.application.name=shop\nlatchkey.store.type=file\n" + property + "=" + value;
    project.resource("application.properties", lines.replace("SECRET", "Zk48qLp2x"));

    run("migrate --apply");

    assertThat(project.resource("application.properties"))
        .hasContent(lines.replace("SECRET", "${vault@secret/shop#" + field + "}"));
    assertThat(run("secret get secret/shop --reveal").out()).isEqualTo(field + ": Zk48qLp2x\n");
  }

  private void typeWithValue(String command) throws Exception {
    InputStream before = System.in;
    System.setIn(new ByteArrayInputStream("value".getBytes(UTF_8)));
    try {
      terminal().type(command);
    } finally {
      System.setIn(before);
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
    return terminal()
        .latchkey(
            Stream.concat(
                    Stream.of(line.split(" ", -1)), Stream.of("--project", project.directory()))
                .toArray());
  }
}
