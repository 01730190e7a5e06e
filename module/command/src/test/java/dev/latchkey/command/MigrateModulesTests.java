package dev.latchkey.command;

import static dev.latchkey.command.MigrateJasyptTests.encrypted;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;

/** Secrets in a library module, which other applications of the build may use too. */
@Tag("slow")
class MigrateModulesTests {

  private static final String SECRET = "db.password: Zk48qLp2";

  private static final Pattern COPY = Pattern.compile("(?m)^(\\S+): .* copy it to (\\S+) in");

  private static final Pattern PUT =
      Pattern.compile(
          "(?m)^(\\S+):\\d+ .*`latchkey secret put (\\S+ \\S+).*`, and replace the plaintext with (\\S+)");

  @TempDir private Path home;

  private SealedProject shop;
  private TestProject root;
  private TestProject library;

  @BeforeEach
  void create() {
    shop = new SealedProject(home);
    shop.useKey("first.key");
    shop.files.file("build.gradle", "api project(':storage')");
    root = new TestProject(home).file("settings.gradle", "");
    library = new TestProject(home.resolve("storage"));
  }

  @ParameterizedTest
  @CsvSource({
    "spring.config.import=classpath:storage.properties, storage.properties",
    "'', application.yml"
  })
  void printsStepsThatMoveTheSecretAndLeaveNoPlaintext(String property, String file)
      throws IOException {
    shop.configure(property);
    library
        .resource(file, SECRET)
        .resource("imports.yml", "spring.config.import: classpath:nested.yml");
    assertThat(springsValue()).isEqualTo("Zk48qLp2");

    String advice = shop.ok("migrate --apply");
    assertThat(advice)
        .contains("../storage/src/main/resources/" + file + ":1 db.password")
        .doesNotContain("Zk48", "copy it");
    putAsAdvised(advice);
    assertThat(shop.ok("migrate --apply")).doesNotContain("db.password");

    String path = springsValue().replaceFirst("\\$\\{vault@(.*)#db.password}", "$1");
    assertThat(shop.ok("secret get --reveal", path).lines()).contains(SECRET);
    assertThat(shop.ok("check --profiles prod")).contains("#db.password: exists");
    assertThat(path).as("a path without the application's own secrets").contains("/shared/");
    assertThat(library.resource(file)).content().doesNotContain("Zk48");
    assertThat(shop.files.resource(file)).doesNotExist();
  }

  @Test
  void advisesNoReferenceWhereItCannotWorkAndNoStoreOfAnotherProfile() {
    library
        .resource("application-dev.yml", SECRET)
        .resource(
            "application.yml",
            "spring.cloud.config.password: Zk48qLp2\n# a.password: Tq7vKp2mXw9z");

    assertThat(shop.ok("migrate --profiles prod"))
        .contains(
            "put secret/shared/%s/storage/dev db.password --profiles dev"
                .formatted(home.getFileName()),
            "read before",
            "in a comment")
        .containsOnlyOnce("secret put secret/");
  }

  @Test
  void advisesToDeleteAFileThatTheApplicationHides() {
    library.resource("application.properties", SECRET);

    assertThat(shop.ok("migrate")).contains("delete it once").doesNotContain("secret put");
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "spring.config.import=optional:db/storage.yml, db/storage.yml",
    "spring.config.import=optional:classpath:/storage.yml, storage-prod.yml",
    "spring.config.import=classpath:imports.yml, nested.yml",
    "spring.profiles.include=db, application-db.yml",
    "'', config/application.properties"
  })
  void printsStepsThatMoveTheSecretAndLeaveNoPlaintextInFurtherCases(String property, String file)
      throws IOException {
    printsStepsThatMoveTheSecretAndLeaveNoPlaintext(property, file);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | project(':shop') { dependencies { api project(':storage') } }
          true  | subprojects { dependencies { api(projects.storage) } }
          true  | project(":shop") { dependencies { api(project(":renamed")) } }
          false | project(':other') { dependencies { api project(':storage') } }
          false | project(':shop') { maven { url 'https://a' } }; api project(':storage')
          """)
  void findsDependenciesInTheRootScriptOfGradle(boolean isUsed, String script) {
    shop.files.file("build.gradle", "");
    root.file("build.gradle", script)
        .file("settings.gradle", "project(':renamed').projectDir = file(\"$rootDir/storage\")");
    library.resource("application.yml", SECRET);

    assertThat(shop.ok("migrate").contains("db.password")).isEqualTo(isUsed);
  }

  @Test
  void leadsFromTheRootOfAMavenBuildToTheApplicationAndNotToTheLibrary() {
    String pom =
        "<project><artifactId>%s</artifactId><dependencies><dependency><artifactId>%s</artifactId></dependency></dependencies></project>";
    root.file("pom.xml", "<project><module>domain</module><module>storage</module></project>")
        .file("shop/pom.xml", pom.formatted("shop", "domain"))
        .file("domain/pom.xml", pom.formatted("domain", "storage"))
        .file("storage/pom.xml", pom.formatted("storage", "driver"));
    library.resource("application-db.yml", SECRET);

    assertThat(root.run("migrate").out())
        .contains("shop is a module")
        .doesNotContain("storage is a module");
    assertThat(shop.ok("migrate")).contains("application-db.yml:1 db.password");

    library.file("src/main/java/Storage.java", "@SpringBootApplication");
    assertThat(root.run("migrate").out()).doesNotContain("storage is a module");

    library.file(
        "pom.xml", "<project><artifactId>storage</artifactId><packaging>war</packaging></project>");
    assertThat(root.run("migrate").out()).contains("shop is a module", "storage is a module");
  }

  @Test
  void namesEncryptedValuesAndDropsJasyptOnceTheyHaveMoved() throws IOException {
    shop.files.file(
        "build.gradle",
        "api project(':storage')\napi 'com.github.ulisesbocchio:jasypt-spring-boot-starter'");
    root.file("password", "m4ster");
    library.resource("application.yml", "db.password: " + encrypted("Zk48qLp2"));
    assertThat(root.run("migrate").out()).contains("shop is a module");

    copyAsAdvised(shop.ok("migrate"));
    shop.ok("migrate --apply --jasypt-password-file", home.resolve("password"));

    assertThat(shop.ok("secret get --reveal secret/shop")).contains(SECRET);
    assertThat(home.resolve("shop/build.gradle")).content().doesNotContain("jasypt");
  }

  @Test
  void namesTheOtherSecretsOfAModuleButNotThoseOfItsTests() throws IOException {
    library
        .file("src/main/java/Mail.java", "@PropertySource(\"classpath:mail.properties\")")
        .resource("mail.properties", SECRET)
        .resource("unknown.yml", SECRET)
        .resource("application.yml", "s3.secret-key: ${S3_SECRET_KEY}")
        .file("src/test/resources/application.yml", SECRET);

    String advice = shop.ok("migrate");
    putAsAdvised(advice);

    assertThat(advice)
        .contains(
            "unknown.yml:1 db.password",
            "secret put secret/shop S3_SECRET_KEY",
            "files of @PropertySource")
        .doesNotContain("src/test");
    assertThat(library.resource("mail.properties"))
        .hasContent(
            "db.password: ${vault@secret/shared/%s/storage/mail#db.password}"
                .formatted(home.getFileName()));
  }

  @Test
  void hidesNoFileOfAModuleWithTheNewFileOfAProfile() throws IOException {
    shop.configure("jwt.secret=${JWT_SECRET}\nmail.password=${MAIL_PASSWORD}");
    library.resource("application-prod.properties", SECRET);
    root.file("server", "JWT_SECRET=Zk48qLp2-server");
    assertThat(shop.ok("migrate --profiles prod"))
        .contains("add to src/main/resources/config/application-prod.properties");

    assertThat(shop.ok("migrate --apply --profiles prod --env-file", home.resolve("server")))
        .contains("add to src/main/resources/config/application-prod.properties");

    assertThat(springsValue()).isEqualTo("Zk48qLp2");
    assertThat(shop.ok("check --profiles prod")).contains("#JWT_SECRET: exists");
  }

  @Test
  void succeedsInTheRootIfOnlyTheCodeOfALibraryHasASecret() {
    library.file("src/main/java/Mail.java", "String password = \"Zk48qLp2\";");

    Run run = root.run("migrate", "--apply");

    assertThat(run.code()).isZero();
    assertThat(run.out()).contains("Mail.java").doesNotContain("is a module");
  }

  private void putAsAdvised(String advice) throws IOException {
    for (Matcher step = PUT.matcher(advice); step.find(); ) {
      assertThat(shop.put(step.group(2), "Zk48qLp2").code()).isZero();
      Path file = shop.files.directory().resolve(step.group(1));
      Files.writeString(file, Files.readString(file).replace("Zk48qLp2", step.group(3)));
    }
  }

  private void copyAsAdvised(String advice) throws IOException {
    for (Matcher step = COPY.matcher(advice); step.find(); ) {
      shop.files.file(
          step.group(2), Files.readString(shop.files.directory().resolve(step.group(1))));
    }
  }

  /** The password as Spring Boot finds it on the class path of the application. */
  private String springsValue() throws IOException {
    URL[] path = {shop.files.resource("").toUri().toURL(), library.resource("").toUri().toURL()};
    try (URLClassLoader classes = new URLClassLoader(path, getClass().getClassLoader())) {
      StandardEnvironment environment = new StandardEnvironment();
      ConfigDataEnvironmentPostProcessor.applyTo(
          environment, new DefaultResourceLoader(classes), null, List.of("prod"));
      return environment.resolvePlaceholders("${db.password}");
    }
  }
}
