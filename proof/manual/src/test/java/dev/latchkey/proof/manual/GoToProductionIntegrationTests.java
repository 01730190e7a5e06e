package dev.latchkey.proof.manual;

import static dev.latchkey.proof.manual.ExistingProject.RESOURCES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.proof.manual.Page.Block;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;

/**
 * Follows "Go to production" for staging and then for production, whose secrets are in variables.
 * No command may fail, and each environment is deployed once, with its variables. Production then
 * restarts without them.
 */
@Timeout(900)
class GoToProductionIntegrationTests {

  private static final String ALICE = "alice@example.org";
  private static final String MASTER_KEY = "LATCHKEY_MASTER_KEY_FILE";

  private static final String PASSWORD = "SPRING_DATASOURCE_PASSWORD";

  /** A token shows which secret the application has received. */
  private static final String TOKENS =
      """
      import org.springframework.beans.factory.annotation.Value;

      @org.springframework.stereotype.Service
      class LoginTokens {
        @Value("${app.jwt.secret}") String secret;

        String issue(String username) {
          return secret + username;
        }

        String username(String token) {
          return token.replace(secret, "");
        }
      }
      """;

  private final PostgresServer postgres = PostgresServer.shared();

  @TempDir private Path directory;

  @AutoClose private Machine laptop;

  private ExistingProject project;
  private GuideReader guide;
  private String prefix;
  private boolean isSealed;

  @Test
  void reachesProductionWithoutAServer() throws Exception {
    prepare("guide_alone_", null);
    followFor(List.of("prod"));
  }

  @Test
  @Tag("thorough") // EnvironmentsIntegrationTests have two environments too
  void reachesStagingAndProductionWithoutAServer() throws Exception {
    prepare("guide_sealed_", null);
    followFor(List.of("staging", "prod"));
  }

  @Test
  @Tag("thorough") // starts the application in eight processes
  void reachesProductionWithVault() throws Exception {
    try (PrivateVault vault = PrivateVault.start(directory)) {
      prepare("guide_vault_", vault);
      laptop.type("vault login -no-print " + vault.server().rootToken(), 0);

      followFor(List.of("staging", "prod"));
    }
  }

  private void followFor(List<String> environments) throws Exception {
    assertThat(guide.sections("prod").stream().mapToLong(this::commandsIn).sum()).isEqualTo(7);
    for (String profile : environments) {
      try (Machine server = new Machine(directory.resolve(profile))) {
        setVariables(profile, server);
        server.variables.put(JarLauncher.SERVER, "true");
        for (Page section : guide.sections(profile)) {
          follow(section, profile, server);
        }
      }
    }

    assertThat(guide.printed.toString())
        .doesNotContain(ExistingProject.PASSWORD, ExistingProject.TOKEN_SECRET, "Warning");
    for (String profile : environments) {
      if (isSealed) {
        laptop.variables.put(MASTER_KEY, masterKey(profile).toString());
      }
      String options = " --profiles " + profile;
      assertThat(guide.latchkey("./latchkeyw secret list secret" + options).lines())
          .filteredOn(each -> !each.startsWith("secret/latchkey/"))
          .containsExactlyInAnyOrderElementsOf(
              (isSealed ? List.of(profile) : environments)
                  .stream().map("secret/shop/"::concat).toList());
      assertThat(
              guide
                  .latchkey("./latchkeyw secret get --reveal secret/shop/" + profile + options)
                  .lines())
          .containsExactlyInAnyOrder(
              "JWT_SECRET: " + tokenSecret(profile),
              "SPRING_DATASOURCE_PASSWORD: " + password(profile));
    }
  }

  /** Counts Latchkey's own commands and actions. */
  private long commandsIn(Page section) {
    return commands(section).stream().filter(line -> line.contains("latchkey")).count();
  }

  private static List<String> commands(Page section) {
    return section.blocks().stream()
        .filter(each -> each.language().equals("sh"))
        .flatMap(each -> each.text().lines())
        .toList();
  }

  /** Does what the text of a section asks for, besides its blocks. */
  private void follow(Page section, String profile, Machine server) throws Exception {
    switch (section.name()) {
      case "Set up" -> {
        takeSteps(section, profile);
        if (isSealed) {
          server.variables.put(
              MASTER_KEY,
              Files.copy(masterKey(profile), server.directory.resolve("key")).toString());
        } else {
          server.variables.put(GuideReader.SECRET_ID, guide.secretId(profile).toString());
        }
      }
      case PausedRollout.HEADING -> {
        laptop.variables.putAll(address(profile));
        if (isSealed) {
          laptop.variables.put(PASSWORD, password(profile));
        }
        takeSteps(section, profile);
        laptop.variables.remove(PASSWORD);
      }
      case "Afterwards" -> removeVariables(profile, server);
      case "Try it on your machine" -> {
        Map<String, String> firstShell = new HashMap<>(laptop.variables);
        laptop.variables.keySet().retainAll(List.of("HOME", "PATH"));
        takeSteps(section, profile);
        laptop.variables.putAll(firstShell);
      }
      case "Deploy" -> deploy(section, profile, server);
      default -> takeSteps(section, profile);
    }
  }

  private void takeSteps(Page section, String profile) throws Exception {
    for (Block step : guide.steps(section)) {
      if (step.text().startsWith("java -jar target/")) {
        assertServes(laptop.serve(step.text()), "dev");
        laptop.stop();
      } else {
        guide.take(step, profile);
      }
    }
  }

  private void deploy(Page section, String profile, Machine server) throws Exception {
    Files.copy(project.build(), server.directory.resolve("shop.jar"));
    Path backups = Files.createDirectory(server.directory.resolve("backups"));
    JdbcClient database = JdbcClient.create(database(profile));

    RestClient application = server.serve("java -jar shop.jar");
    Awaitility.await().until(() -> server.log().contains("plaintext-left"));
    assertThat(server.log()).containsOnlyOnce("action=reencrypt").doesNotContain("index-unguarded");
    assertThat(register(3, ALICE, application)).isEqualTo("taken");
    for (String line : commands(section)) {
      guide.printed.append(server.type(line.replace("/mnt/backups", backups.toString()), 0));
    }
    database.sql(section.first("sql")).update();

    assertServes(application, profile);
    assertThat(register(3, ALICE, application)).isEqualTo("taken");
    assertThat(database.sql("select email from customer").query(String.class).list())
        .hasSize(2)
        .allMatch(each -> each.startsWith("lk:"));
    assertThat(backups).isNotEmptyDirectory();
    assertThat(server.log()).doesNotContain("already a transaction", "keyset=customers-index");
  }

  private void removeVariables(String profile, Machine server) throws IOException {
    List<String> moved =
        guide
            .printed
            .toString()
            .replaceFirst("(?s).*remove these variables.*?\n(.*?)\n\n.*", "$1")
            .lines()
            .toList();
    assertThat(moved).containsExactlyInAnyOrder("JWT_SECRET", PASSWORD);
    for (String each : moved) {
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(server.log())
                      .containsOnlyOnce("Comparison: equal")
                      .containsPattern("Comparison: equal.* " + each));
      server.variables.remove(each);
    }
    assertThat(server.log()).doesNotContain(ExistingProject.PASSWORD, ExistingProject.TOKEN_SECRET);
    if (profile.equals("prod")) {
      server.stop();
      assertServes(server.serve("java -jar shop.jar"), profile);
    }
  }

  private static void assertServes(RestClient application, String profile) {
    String secret = tokenSecret(profile);
    assertThat(
            application
                .get()
                .uri("/me?token={token}", secret + ALICE)
                .retrieve()
                .body(String.class))
        .isEqualTo(ALICE);
    assertThat(register(2, "bob@example.org", application)).isEqualTo(secret + "bob@example.org");
  }

  private static String register(int id, String email, RestClient application) {
    return application
        .post()
        .uri("/register?id={id}&email={email}", id, email)
        .retrieve()
        .body(String.class);
  }

  private void prepare(String prefix, @Nullable PrivateVault vault) throws IOException {
    isSealed = vault == null;
    this.prefix = prefix;
    laptop = new Machine(directory.toRealPath().resolve("laptop"));
    project = new ExistingProject(laptop.directory);
    project.create(url("dev"));
    Files.delete(laptop.directory.resolve(RESOURCES + "application-prod.properties"));
    Files.writeString(
        laptop.directory.resolve(RESOURCES + "application.properties"),
        """
        spring.application.name=shop
        spring.jpa.hibernate.ddl-auto=validate
        spring.datasource.url=%s
        spring.datasource.username=%s
        spring.datasource.password=%s
        app.jwt.secret=${JWT_SECRET:%s}
        """
            .formatted(url("dev"), prefix + "dev", password("dev"), tokenSecret("dev")));
    Sources.write(laptop.directory, "LoginTokens", TOKENS);
    guide = new GuideReader(laptop, vault);
    for (String each : List.of("dev", "staging", "prod")) {
      postgres.execute("create user %s password '%s'".formatted(prefix + each, password(each)));
      postgres.execute("create database %1$s owner %1$s".formatted(prefix + each));
      Flyway.configure()
          .dataSource(database(each))
          .locations("filesystem:" + laptop.directory.resolve(RESOURCES))
          .load()
          .migrate();
    }
  }

  /**
   * Gives a server its variables, which a stand-in for {@code docker exec} prints as /proc does.
   */
  private void setVariables(String profile, Machine server) throws IOException {
    server.variables.putAll(address(profile));
    server.variables.put("SPRING_PROFILES_ACTIVE", profile);
    server.variables.put(PASSWORD, password(profile));
    server.variables.put("JWT_SECRET", tokenSecret(profile));
    Path docker =
        Files.writeString(
            guide.home().resolve("bin/docker"),
            server.variables.entrySet().stream()
                .map("'%s'"::formatted)
                .collect(Collectors.joining(" ", "#!/bin/sh\nprintf '%s\\0' ", "\n")));
    assertThat(docker.toFile().setExecutable(true)).isTrue();
  }

  private Map<String, String> address(String profile) {
    return Map.of(
        "SPRING_DATASOURCE_URL", url(profile), "SPRING_DATASOURCE_USERNAME", prefix + profile);
  }

  private Path masterKey(String profile) {
    return guide.home().resolve("shop-%s.key".formatted(profile));
  }

  private DriverManagerDataSource database(String profile) {
    return new DriverManagerDataSource(url(profile), prefix + profile, password(profile));
  }

  private String url(String profile) {
    return "jdbc:postgresql://127.0.0.1:%s/%s".formatted(postgres.port(), prefix + profile);
  }

  private static String password(String profile) {
    return ExistingProject.PASSWORD + "#$" + profile;
  }

  private static String tokenSecret(String profile) {
    return ExistingProject.TOKEN_SECRET + profile;
  }
}
