package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.test.BaoServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** The application confirms what the command has stored, with each kind of store. */
class MigrateAndCompareIntegrationTests {

  private static final String SECRET = "Zk48qLp2";

  private static final String EMBEDDED =
      "latchkey.store.type: file\nlatchkey.store.file.directory: ~/store\nlatchkey.store.file.key: ~/store.key";

  private final BaoServer server = BaoServer.shared();

  @TempDir private Path home;

  private TestProject project;

  @BeforeEach
  void create() {
    project =
        new TestProject(home.resolve("shop"))
            .resource(
                "application.yml", "spring.application.name: shop\njwt.secret: ${JWT_SECRET}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vault", "sealed", "file"})
  void comparesPipedVariablesAndRefusesThemEmpty(String store) {
    switch (store) {
      case "vault" -> configure(vault() + "latchkey.store.vault.mount: " + server.mountKv(2));
      case "sealed" -> seal();
      default -> configure(EMBEDDED);
    }

    assertThat(pipe("JWT_SECRET", "").out()).contains("pipe the variables again", "--env-file - ");
    assertThat(pipe("JWT_SECRET", "--apply").out())
        .contains("with the variables still set")
        .doesNotContainIgnoringCase("delete");
    assertThat(pipe("SPRING_MAIL_PASSWORD", "--apply").code()).isZero();

    assertThat(project.resource("application-prod.yml"))
        .content()
        .containsOnlyOnce("not-empty")
        .contains("not-empty: JWT_SECRET,spring.mail.password\n");
    assertThat(run("audit").out()).doesNotContain("not-empty");
    assertThat(run("check --profiles prod").out()).contains("No problems");
    assertThat(compare(SECRET)).contains("Comparison: equal");
    assertThat(compare("resolved-by-an-injector")).contains("Comparison: differs");
    assertThatThrownBy(() -> compare("")).hasMessageContaining("JWT_SECRET is empty");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\nspring.config.import: optional:file:.env[.properties]"})
  void movesTheVariablesOfAServerAfterARunOnALaptop(String imported) throws IOException {
    String main = "spring.application.name: shop\njwt.secret: ${JWT_SECRET}" + imported;
    project
        .resource("application.yml", main)
        .resource("application-dev.yml", EMBEDDED.replace("~", home.toString()))
        .file(".env", "JWT_SECRET=Zk48qLp2-laptop");

    assertThat(run("migrate --profiles dev --apply").out())
        .containsSubsequence("Keep their placeholders", "--env-file FILE", "\nJWT_SECRET\n")
        .doesNotContain("Wrote", "secret put secret/");
    assertThat(project.resource("application.yml")).hasContent(main);

    seal();
    assertThat(pipe("JWT_SECRET", "--apply").out()).contains("keep all others:\nJWT_SECRET\n");
    assertThat(compare(SECRET)).contains("Comparison: equal");
  }

  @Test
  void readsOnlyKeyValueEnginesOfVault() {
    String kv = server.mountKv(1);
    server.post(kv + "/shop", Map.of("key", SECRET));
    server.post("sys/mounts/db-" + kv, Map.of("type", "database"));

    configure(vault() + "JWT_SECRET: ${vault@%s/shop#key}".formatted(kv));
    assertThat(compare(SECRET)).contains("Comparison: equal");
    configure(vault() + "JWT_SECRET: ${vault@db-%s/creds/shop#password}".formatted(kv));
    assertThat(compare(SECRET)).contains("could take a lease");
  }

  @Test
  void createsNoEmbeddedStore() {
    configure(EMBEDDED + "\nJWT_SECRET: ${vault@secret/shop?generate=32#key}");

    assertThat(compare(SECRET)).contains("Comparison: not compared");
    assertThat(home).isDirectoryNotContaining("glob:**/store*");
  }

  @Test
  void saysToKeepAFileOfLines() throws IOException {
    seal();
    Files.writeString(home.resolve("shop/.env"), "TITLE=Bob's shop\nJWT_SECRET=" + SECRET);

    assertThat(run("migrate --profiles prod --apply --env-file ~/shop/.env").out())
        .containsPattern("Keep .*\\.env while")
        .doesNotContainIgnoringCase("delete");
  }

  @Test
  void refusesToReadAPasswordFromTheSamePipe() {
    assertThat(pipe("JWT_SECRET", "--jasypt-password").err()).contains("--jasypt-password-file");
  }

  private String vault() {
    return "latchkey.vault.uri: %s\n".formatted(server.uri());
  }

  private void seal() {
    configure("latchkey.sealed-file: file:~/shop/prod.sealed\nlatchkey.master-key-file: ~/key");
    assertThat(run("secret keygen --profiles prod --key-file ~/key").code()).isZero();
  }

  private void configure(String text) {
    project.resource("application-prod.yml", text.replace("~", home.toString()));
  }

  private Run pipe(String variable, String options) {
    InputStream keyboard = System.in;
    System.setIn(new ByteArrayInputStream((variable + "=" + SECRET + "\0").getBytes(UTF_8)));
    try {
      return run("migrate --profiles prod --env-file - " + options);
    } finally {
      System.setIn(keyboard);
    }
  }

  private Run run(String line) {
    return new Terminal(Map.of("LATCHKEY_VAULT_TOKEN", server.rootToken()))
        .latchkey(
            Stream.of((line + " --project ~/shop").split(" +", -1))
                .map(word -> word.replace("~", home.toString()))
                .toArray());
  }

  /** Starts with all variables, so that only the comparison opens the store. */
  private String compare(String value) {
    StandardEnvironment environment = new StandardEnvironment();
    environment
        .getPropertySources()
        .addFirst(
            new SystemEnvironmentPropertySource(
                "systemEnvironment", Map.of("JWT_SECRET", value, "SPRING_MAIL_PASSWORD", SECRET)));
    try (ConfigurableApplicationContext application =
        new SpringApplicationBuilder(Object.class)
            .web(WebApplicationType.NONE)
            .environment(environment)
            .profiles("prod")
            .run(
                "--spring.config.location=" + project.resource("").toUri(),
                "--latchkey.vault.token=" + server.rootToken())) {
      return await()
          .until(
              () -> application.getBean(PropertyLookups.class).hidden().results().get(0).text(),
              text -> !text.contains("not read yet"));
    }
  }
}
