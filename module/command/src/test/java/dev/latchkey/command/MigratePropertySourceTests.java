package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.PropertySource;

/** The advice of {@code migrate} for secrets in variables and in files of an annotation. */
class MigratePropertySourceTests {

  private static final String SECRET = "Zk48qLp2-one";

  @TempDir private Path directory;

  private TestProject project;

  @BeforeEach
  void create() {
    project =
        new TestProject(directory)
            .resource(
                "application.properties", "spring.application.name=shop\nlatchkey.store.type=file")
            .resource("mail-prod.properties", "mail.password=" + SECRET);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Mail.java | @Configuration @PropertySource(value = {\"a.xml\", \"classpath:/mail-prod.properties\"})",
        "Mail.java | @PropertySources(@PropertySource(\"classpath:mail-${stage:dev}.properties\"))",
        "Mail.java | @PropertySource(Mail.FILE) interface Mail { String FILE = \"mail-prod.properties\"; }",
        "Mail.java | @PropertySource(\"${mail.file:classpath:mail-prod.properties}\")",
        "Mail.kt | @PropertySource(\"classpath:\\${mail.file:mail-prod.properties}\")",
        "Mail.kt | @PropertySource(\"classpath*:mail-\\${stage}.properties\")"
      })
  void advisesSecretPut(String name, String source) {
    assertThat(project.file("src/main/java/" + name, source).run("migrate").out())
        .contains("secret put secret/shop mail.password")
        .doesNotContain("not in the configuration", "--config-name", SECRET);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// @PropertySource(\"mail-prod.properties\")",
        "@PropertySource(\"prod.properties\")"
      })
  void doesNotAdviseItForAFileThatIsNotLoaded(String source) {
    assertThat(project.file("src/main/java/Mail.java", source).run("migrate").out())
        .contains("not in the configuration");
  }

  @Test
  void namesTheVariablesThatSupplySecrets() {
    project
        .resource("mail-prod.properties", "")
        .resource(
            "application.yml",
            """
        spring.datasource.username: ${DB_USER}
        spring.datasource.password: ${DB_PASSWORD}
        quotes.api-key: ${QUOTES_KEY:}
        jwt.expiration: ${JWT_EXPIRATION}
        latchkey.vault.token: ${OWN_TOKEN:}
        """);

    assertThat(project.run("migrate", "--apply").out())
        .contains("No secret can be moved", "--env-file FILE", "\nDB_PASSWORD\nQUOTES_KEY\n")
        .doesNotContain("DB_USER", "JWT_EXPIRATION", "OWN_TOKEN", "secret put secret/");
  }

  @Test
  void resolvesTheSecretAfterTheAdvice() throws Exception {
    Run run =
        project
            .file("src/main/java/Mail.java", "@PropertySource(\"mail-prod.properties\")")
            .run("migrate");
    InputStream keyboard = System.in;
    System.setIn(new ByteArrayInputStream(SECRET.getBytes(UTF_8)));
    try {
      new Terminal(Map.of()).type(Terminal.advisedBy(run).get(0));
    } finally {
      System.setIn(keyboard);
    }
    project.resource(
        "mail-prod.properties",
        run.out().replaceFirst("(?s).*the value with (\\S+).*", "mail.password=$1"));

    try (ConfigurableApplicationContext application =
        new SpringApplicationBuilder(Mail.class)
            .web(WebApplicationType.NONE)
            .run(
                "--mail-file=" + project.resource("mail-prod.properties"),
                "--latchkey.store.type=file",
                "--latchkey.store.file.directory=" + directory.resolve(".latchkey"))) {
      assertThat(application.getEnvironment().getProperty("mail.password")).isEqualTo(SECRET);
    }
  }

  @PropertySource("file:${mail-file}")
  static class Mail {}
}
