package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A deployment that follows the advice keeps the profiles and variables that it needs. */
class MigrateDeploymentAdviceTests {

  @TempDir private Path home;

  private TestProject project;

  @BeforeEach
  void create() {
    project =
        new TestProject(home.resolve("shop"))
            .resource("application.yml", "jwt.secret: ${SIGNING_KEY}")
            .resource("application-prod.properties", "latchkey.sealed-file=classpath:prod.sealed");
    run("secret", "keygen", "--profiles", "prod", "--key-file", home.resolve("key").toString());
  }

  @ParameterizedTest
  @CsvSource({"spring.profiles.active=db, db"})
  void keepsTheProfilesOfTheFilesWhenAProfileIsAdded(String line, String profile)
      throws IOException {
    String file = "application-%s.properties".formatted(profile);
    project.resource("application.properties", line).resource(file, "db.password=Zk48qLp2-db");
    String both = profile + ",prod";

    assertThat(run("migrate", "--profiles", "prod")).contains("SPRING_PROFILES_ACTIVE=" + both);
    assertThat(migrateVariables(""))
        .contains("SPRING_PROFILES_ACTIVE=" + both, "--profiles " + both)
        .doesNotContain("SPRING_PROFILES_ACTIVE=prod");

    assertThat(run("migrate", "--profiles", both, "--apply")).doesNotContain("turns off");
    assertThat(project.resource(file)).content().startsWith("db.password=${vault@");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "'spring.profiles.active=db,prod', db",
    "spring.profiles.default=db, db",
    "'', default"
  })
  void keepsTheProfilesOfTheFilesWhenAProfileIsAddedInFurtherCases(String line, String profile)
      throws IOException {
    keepsTheProfilesOfTheFilesWhenAProfileIsAdded(line, profile);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "spring.profiles.active=db\nspring.profiles.group.prod=db"})
  void advisesOneProfileWhenNoOtherIsLostByAccident(String lines) throws IOException {
    project
        .resource("application.properties", lines)
        .resource("application-default.properties", "latchkey.store.type=file")
        .resource("application-db.properties", "db.host=localhost");

    assertThat(migrateVariables(""))
        .contains("SPRING_PROFILES_ACTIVE=prod")
        .doesNotContain("turns off");
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "spring.profiles.include=db",
        "spring.profiles.active=db\n#---\nspring.config.activate.on-profile=prod\ndb.host=server"
      })
  void advisesOneProfileWhenNoOtherIsLostByAccidentInFurtherCases(String lines) throws IOException {
    advisesOneProfileWhenNoOtherIsLostByAccident(lines);
  }

  @Test
  void keepsTheOrderOfProfiles() throws IOException {
    project.resource("application.properties", "spring.profiles.active=prod,db");

    assertThat(migrateVariables("")).contains("SPRING_PROFILES_ACTIVE=prod,db there");
  }

  @Test
  void doesNotWarnWhenTheDeploymentChoosesItsProfiles() throws IOException {
    project.resource("application.properties", "spring.profiles.active=dev");

    assertThat(migrateVariables("SPRING_PROFILES_ACTIVE=prod\0")).doesNotContain("turns off");
  }

  @ParameterizedTest
  @ValueSource(strings = {"AWS_SECRET_ACCESS_KEY", "JASYPT_PASSWORD"})
  void keepsAVariableThatALibraryReadsItself(String variable) {
    project.resource("application.properties", "client.secret-key=${%s}".formatted(variable));

    assertThat(run("migrate", "--profiles", "prod"))
        .contains("secret put secret/shop/prod SIGNING_KEY", variable + ": read before")
        .doesNotContain("secret put secret/shop/prod " + variable);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          application.properties | maps.admin-key=tiger              | src/main/resources/application.properties:1 maps.admin-key
          application.properties | ids=${IDS_SALT:tiger}             | IDS_SALT
          ../java/Api.java       | System.getenv("PAYMENTS_API_KEY") | PAYMENTS_API_KEY
          """)
  void namesAPossibleSecretThatItLeaves(String file, String line, String name) {
    project.resource(file, line);

    assertThat(run("migrate", "--profiles", "prod", "--apply"))
        .contains("may be secrets too", "profile's file:\n" + name + "\n")
        .doesNotContain("tiger");
    assertThat(project.resource(file)).hasContent(line);
    run("audit", "--fail-on-findings");
    run("check", "--profiles", "prod");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          application.properties | maps.adminKey=${MAPS}             | MAPS
          application.properties | spring.mongodb.uri=${MONGO}       | MONGO
          application.properties | a.password=${db.password}         | db.password
          ../java/Api.java       | @Value("${app.invite.secret}")    | app.invite.secret
          """)
  void namesAPossibleSecretThatItLeavesInFurtherCases(String file, String line, String name) {
    namesAPossibleSecretThatItLeaves(file, line, name);
  }

  @Test
  void namesTheExportedVariablesThatMayBeSecrets() throws IOException {
    project.resource("application.properties", "maps.adminKey=${MAPS}\nmaps.host=${HOST}");

    assertThat(migrateVariables("MAPS=tiger\0IDS_SALT=tiger\0HOST=tiger\0EMPTY_KEY=\0"))
        .contains("keep all others:\nSIGNING_KEY\n\n", "profile's file:\nMAPS\nIDS_SALT\n")
        .doesNotContain("tiger", "HOST", "EMPTY_KEY");
  }

  @Test
  void takesNeitherOrdinarySettingsNorMovedSecretsForPossibleSecrets() throws IOException {
    project
        .resource("../java/Api.java", "@Value(\"${jwt.secret} ${a.admin-key} ${a.host}\")")
        .resource(
            "application.properties",
            """
            a.admin-key=9f86d081884c7d659a2feaa0c55ad015
            a.public-key=tiger
            a.routing-key=orders
            a.tls.key=classpath:tls.pem
            a.smtp.auth=true
            a.imap.auth=${IMAP_AUTH:true}
            """);

    assertThat(run("migrate", "--profiles", "prod")).doesNotContain("may be secrets");
    assertThat(migrateVariables("")).doesNotContain("may be secrets");
    assertThat(run("migrate", "--profiles", "prod"))
        .matches(
            "No secret to move\\.\n\n.* this profile lacks, run:\n\n    latchkey secret put --missing .*\n");
  }

  private String migrateVariables(String more) throws IOException {
    Path file = Files.writeString(home.resolve("prod.env"), "SIGNING_KEY=Zk48qLp2-key\0" + more);
    return run("migrate", "--profiles", "prod", "--env-file", file.toString(), "--apply");
  }

  private String run(String... arguments) {
    Run run = project.run(arguments);
    assertThat(run.code()).as("%s", run).isZero();
    return run.out();
  }
}
