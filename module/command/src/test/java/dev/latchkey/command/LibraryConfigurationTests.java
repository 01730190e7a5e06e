package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands in an application whose libraries have a part of its configuration. */
@Tag("slow")
class LibraryConfigurationTests {

  private static final String INIT = "init --no-server --secrets-only --used-before no --apply";

  private static final String INIT_VAULT =
      "init --vault https://127.0.0.1:1 --used-before no --apply";

  private static final String FILE = "application-db.properties";

  private static final String REFERENCE = "db.password=${vault@secret/db#password}";

  private static final String VAULT = "latchkey.vault.uri: https://127.0.0.1:1";

  @TempDir private Path home;

  private TestProject root;
  private TestProject web;
  private TestProject db;
  private TestProject mail;

  @BeforeEach
  void createBuild() {
    root =
        new TestProject(home.resolve("my shop"))
            .file("settings.gradle", "include 'web', 'db', 'mail'");
    web =
        module("web", "implementation project(':db'), project(':mail')")
            .resource(
                "application.yml",
                "spring.application.name: web\nspring.profiles.group.prod: db\n");
    db = module("db", "");
    mail = module("mail", "");
  }

  @Test
  void checksTheReferencesOfALibrary() {
    run(INIT, 0);
    db.resource(FILE, REFERENCE);

    assertThat(run("check", 1)).contains("secret/db#password");
  }

  @Test
  void filtersAnImportWithTheNameOfItsOwnModule() {
    web.resource("application-prod.yml", VAULT + "\nspring.config.import: classpath:shared.yml");
    db.resource(
        "shared.yml",
        "module: @project.name@\nspring.config.import: classpath:${module}.properties");
    mail.resource("db.properties", REFERENCE);

    assertThat(run("policy", 0)).contains("secret/data/db");
  }

  @Test
  void namesLibrariesWhoseFilesCollideAndReadsNeither() {
    web.resource("application-prod.yml", VAULT + "\na: ${vault@secret/web#a}");
    db.resource(FILE, REFERENCE).resource("application-other.yml", "a: 1");
    mail.resource(FILE, REFERENCE).resource("application-other.yml", "a: 2");
    assertThat(run("policy", 0)).contains("secret/data/db").doesNotContain("Warning");

    mail.resource(FILE, "a=b");
    assertThat(run("policy", 0))
        .containsOnlyOnce(
            "../db/src/main/resources/%1$s or ../mail/src/main/resources/%1$s".formatted(FILE))
        .doesNotContain("secret/data/db");

    web.resource(FILE, "");
    assertThat(run("policy", 0)).doesNotContain("Warning", "secret/data/db");
  }

  @Test
  void grantsNoPathOfLibrariesAmongWhichMavenProfilesChoose() {
    String uses =
        "<dependencies><dependency><artifactId>%s</artifactId></dependency></dependencies>";
    root.file(
        "pom.xml",
        "<project><module>web</module><module>db</module><module>mail</module></project>");
    db.file("pom.xml", "<project><artifactId>db</artifactId></project>").resource(FILE, REFERENCE);
    mail.file("pom.xml", "<project><artifactId>mail</artifactId></project>")
        .resource(FILE, REFERENCE.replace("/db", "/mail"));
    web.resource("application-prod.yml", VAULT + "\na: ${vault@secret/web#a}")
        .file(
            "pom.xml",
            "<project><profiles><profile><activation><activeByDefault>true</activeByDefault></activation>%s</profile><profile>%s</profile></profiles></project>"
                .formatted(uses.formatted("db"), uses.formatted("mail")));

    assertThat(run("policy", 0))
        .contains("secret/data/web", "in a Maven profile")
        .doesNotContain("secret/data/db", "secret/data/mail");
  }

  @Test
  void leavesTheAtSignsOfAnImportThatIsNotFiltered() {
    web.resource("application.properties", "spring.config.import=classpath:db.properties");
    db.resource("db.properties", "latchkey.sealed-file=classpath:@a@b.sealed");

    assertThat(run("check", 1)).contains("@a@b.sealed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "${SPRING_APPLICATION_NAME:shop}"})
  void takesNoPathFromANameThatOtherApplicationsMayShare(String name) {
    web.resource("application.yml", "a.password: Zk48qLp2");
    db.resource("application.properties", "spring.application.name=" + name);

    assertThat(run("migrate", 0)).contains("secret/web#a.password", "named after the directory");
  }

  @ParameterizedTest
  @CsvSource({"spring.application.name: store, store, false", "a: b, web, true"})
  void takesNoOwnerPolicyOrRoleFromTheNameOfALibrary(String line, String name, boolean warns) {
    web.resource("application.yml", line);
    db.resource("application.properties", "spring.application.name=core");

    String printed = run(INIT_VAULT, 0);

    assertThat(printed)
        .contains("policy write %s-prod".formatted(name), "role/%s-prod".formatted(name))
        .doesNotContain("core-prod");
    assertThat(printed.contains("only set by a library")).isEqualTo(warns);
    assertThat(web.resource("application-prod.yml")).content().contains(name + "-prod");
    assertThat(run("database postgres --part properties", 0))
        .contains("/" + name)
        .doesNotContain("core");
  }

  @Test
  void keepsAnOwnerAndAPolicyThatHaveTheNameOfALibrary() {
    db.resource("application.properties", "spring.application.name=core");
    web.resource("application-prod.yml", VAULT + "\nlatchkey.owner: core-prod\n");

    assertThat(run(INIT_VAULT, 0)).contains("policy write core-prod").doesNotContain("web-prod");
  }

  @Test
  void givesTheEmbeddedStoreToAGroupForDevelopment() {
    db.resource(
        "application.properties", "spring.profiles.group.local=h2\nspring.profiles.group.dev=db");

    run(INIT, 0);

    assertThat(web.resource("application-local.yml")).content().contains("file");
    assertThat(web.resource("application-dev.yml")).doesNotExist();
  }

  @Test
  void warnsOfATemplateInALibrary() {
    run(INIT, 0);
    db.file("build.gradle", "processResources { expand(project.properties) }")
        .resource("application-db.yml", "db.url: \"\\${DB_URL}\"");

    assertThat(run("check", 0)).contains("application-db.yml, since Gradle's expand");
  }

  @Test
  void namesTheModulesThatAnAuditLeavesOut() {
    db.resource(FILE, "db.password=Zk48qLp2");

    assertThat(run("audit --fail-on-findings", 0))
        .contains("No plaintext secrets", "(../db, ../mail)")
        .containsPattern("latchkey audit .*--project .*my shop.\n");
    assertThat(web.run("audit", "--format", "JSON").out()).doesNotContain("../db");
    assertThat(root.run("audit").out()).contains("db.password").doesNotContain("Left out");
  }

  @ParameterizedTest
  @ValueSource(strings = {"check", "audit"})
  void warnsOfAPomThatCannotBeRead(String command) {
    run(INIT, 0);
    web.file("pom.xml", "<project><name></project>");

    assertThat(run(command, 0)).containsOnlyOnce("pom.xml cannot be read as XML");
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"migrate", INIT})
  void warnsOfAPomThatCannotBeReadInFurtherCases(String command) {
    warnsOfAPomThatCannotBeRead(command);
  }

  @Test
  void hidesNoFileOfALibraryWithTheFilesOfInit() {
    String[] names = {"prod.sealed", "prod-backup-key.json", "application-prod.yml"};
    Stream.of(names).forEach(each -> db.resource(each, "a: b"));

    run(INIT, 0);

    for (String each : names) {
      assertThat(web.resource(each)).doesNotExist();
      assertThat(db.resource(each)).hasContent("a: b");
    }
    assertThat(run("check", 0)).contains("web-prod.sealed");
    assertThat(run(INIT, 0)).contains("Nothing to change");
  }

  @Test
  void readsTheSealedFileOfALibraryButDoesNotMigrateIntoIt() throws IOException {
    run(INIT, 0);
    db.resource(FILE, "");
    for (String each :
        new String[] {"prod.sealed", "prod-backup-key.json", "application-prod.yml"}) {
      Files.move(web.resource(each), db.resource(each));
    }
    web.resource("application.properties", "a.password=Zk48qLp2");

    assertThat(run(INIT, 0)).contains("Nothing to change");
    assertThat(run("check", 0)).containsPattern("db.src.main.resources.prod\\.sealed");
    assertThat(run("migrate --apply", 1)).contains("belongs to a library");
    assertThat(db.resource("prod.sealed")).content().hasLineCount(1);
  }

  @ParameterizedTest
  @CsvSource({"false, application-db.properties, local", "true, application.properties, local"})
  void movesAVariableOnlyIfNoLibraryWouldReplaceItsValue(boolean moves, String file, String value) {
    db.resource(file, "spring.datasource.password: " + value);
    run(INIT, 0);
    root.file("server", "SPRING_DATASOURCE_PASSWORD=Zk48qLp2");

    String printed = run("migrate --apply --env-file", 0, root.directory().resolve("server"));

    assertThat(printed.contains("../db would take precedence")).as(printed).isEqualTo(!moves);
    assertThat(run("check", 0).contains("PASSWORD: exists")).as(printed).isEqualTo(moves);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "false, application-prod.properties, local",
    "true, application-prod.yaml, local",
    "true, application-db.properties, ${SPRING_DATASOURCE_PASSWORD}"
  })
  void movesAVariableOnlyIfNoLibraryWouldReplaceItsValueInFurtherCases(
      boolean moves, String file, String value) {
    movesAVariableOnlyIfNoLibraryWouldReplaceItsValue(moves, file, value);
  }

  @Test
  void keepsASecretOutOfTheEmbeddedStoreIfOnlyALibraryNamesTheServer() {
    web.resource("application.yml", "a.password: Zk48qLp2")
        .resource("application-dev.yml", "latchkey.store.type: file");
    db.resource(FILE, "a=b");
    assertThat(web.run("migrate", "--profiles", "dev").out()).doesNotContain("not moved");

    db.resource("application-prod.yml", VAULT);
    assertThat(web.run("migrate", "--profiles", "dev").out()).contains("not moved", "prod");
  }

  private TestProject module(String name, String script) {
    return new TestProject(root.directory().resolve(name)).file("build.gradle", script);
  }

  private String run(String line, int code, Object... more) {
    Object[] selection = {"--profiles", "prod", "--project", web.directory()};
    Run run =
        new Terminal(Map.of("HOME", home.toString(), "USERPROFILE", home.toString()))
            .latchkey(
                Stream.of(line.split(" ", -1), more, selection).flatMap(Stream::of).toArray());
    assertThat(run.code()).as("%s", run).isEqualTo(code);
    return run.out() + run.err();
  }
}
