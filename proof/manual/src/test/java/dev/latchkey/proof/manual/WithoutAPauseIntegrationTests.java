package dev.latchkey.proof.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.proof.manual.Page.Block;
import dev.latchkey.test.internal.database.PostgresServer;
import io.jsonwebtoken.Jwts;
import io.jsonwebtoken.security.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.web.client.RestClient;

/**
 * Follows "Go to production" with secrets in files, a token key, and the rollout without a pause.
 * No command may fail, and the application must serve its users after each deployment.
 */
@Tag("thorough") // starts the application and the command in 15 processes
@Timeout(900)
class WithoutAPauseIntegrationTests {

  private static final String ALICE = "alice@example.org";
  private static final String TEST_PROPERTIES = "src/test/resources/config/application.properties";

  private static final String KEYSETS =
      """
      latchkey.keysets.customers.template=AES256_GCM
      latchkey.keysets.customers.reencrypt=after-rotation
      latchkey.keysets.customers-index.template=HMAC_SHA256_PRF
      latchkey.fields.plaintext.customer.email=write
      """;

  private final Page rollout = Page.of("fields/existing-rows.md");
  private final PostgresServer postgres = PostgresServer.shared();
  private final DriverManagerDataSource database =
      new DriverManagerDataSource(postgres.url(), "production", ExistingProject.PASSWORD);
  private final String oldToken =
      Jwts.builder()
          .subject(ALICE)
          .signWith(Keys.hmacShaKeyFor(ExistingProject.TOKEN_SECRET.getBytes(UTF_8)))
          .compact();
  private final StringBuilder printed = new StringBuilder();

  @AutoClose private PrivateVault vault;
  @AutoClose private Machine laptop;
  @AutoClose private Machine server;
  private ExistingProject project;
  private GuideReader guide;

  private RestClient production;
  private long lastId = 1;

  @Test
  void reachesProductionWithoutAFailedAttempt(@TempDir Path directory) throws Exception {
    prepare(directory.toRealPath());

    for (Page section : guide.sections("prod")) {
      switch (section.name()) {
        case PausedRollout.HEADING -> {
          String text = section.text().replaceAll(".*--with-pause.*\n", "");
          follow(new Page(section.name(), text));
          project.append(ExistingProject.RESOURCES + "application.properties", KEYSETS);
          follow(step("Without a pause"));
        }
        case "Try it on your machine" -> {
          String local =
              Page.of("keys/takeover.md").section(section.name()).first("properties")
                  + "spring.datasource.password=local\n";
          project.append(TEST_PROPERTIES, local);
          project.append(ExistingProject.RESOURCES + "application-dev.properties", local);
          follow(section);
        }
        case "Deploy" -> rollOut();
        default -> follow(GuideReader.withoutVariables(section));
      }
    }
    type(
        Page.of("start/production.md")
            .section("Deploy")
            .first("sh")
            .lines()
            .findFirst()
            .orElseThrow()
            .replace("/mnt/backups", "."));
    type("java -jar shop.jar --spring.profiles.active=prod --latchkey.action=status");
    deploy();
    runTests();

    assertThat(storedEmails()).hasSize(5).allMatch(each -> each.startsWith("lk:"));
    assertThat(printed).doesNotContain(ExistingProject.PASSWORD, ExistingProject.TOKEN_SECRET);
    assertThat(production.get().uri("/actuator/rotation").retrieve().body(String.class))
        .contains("customers-index");
    Integer status =
        production
            .post()
            .uri("/actuator/rotation/tokens")
            .body(Map.of("action", "rotate"))
            .exchange((request, response) -> response.getStatusCode().value());
    assertThat(status).as("the endpoint is read-only").isEqualTo(405);
  }

  private void prepare(Path directory) throws Exception {
    vault = PrivateVault.start(directory);
    laptop = new Machine(directory.resolve("laptop"));
    server = new Machine(directory.resolve("server"));
    guide = new GuideReader(laptop, vault);
    server.variables.put(GuideReader.SECRET_ID, guide.secretId("prod").toString());
    project = new ExistingProject(laptop.directory);
    project.create(
        postgres.url() + (postgres.url().contains("?") ? "&" : "?") + "prepareThreshold=0");
    project.append(
        ExistingProject.RESOURCES + "application-prod.properties",
        "management.endpoints.web.exposure.include=rotation\n");
    guide.takeOverTheTokenKey();
    Map.of("production", ExistingProject.PASSWORD, "developer", "local")
        .forEach(
            (user, password) -> {
              postgres.execute("create user %s password '%s'".formatted(user, password));
              postgres.execute("create schema authorization " + user);
            });
    Flyway.configure()
        .dataSource(database)
        .locations("filesystem:" + laptop.directory.resolve(ExistingProject.RESOURCES))
        .load()
        .migrate();
    laptop.type("vault login -no-print " + vault.server().rootToken(), 0);
  }

  private void rollOut() throws Exception {
    printed.append(laptop.type("./latchkeyw encrypt-column --profiles prod", 1));
    assertThat(printed)
        .as("the numbers of the command")
        .contains(
            "-- 1. Run these",
            "-- 2. Deploy with Plaintext.WRITE",
            "-- 3. Run these",
            "-- 4. Deploy with Plaintext.ACCEPT",
            "-- 5. Deploy with Plaintext.REFUSE",
            "-- 6. Run these");
    follow(step("1. Prepare the table"));
    deploy();
    follow(step("2. Write plaintext"));
    assertThat(storedEmails())
        .as("the old version can read them")
        .allMatch(each -> each.endsWith("@example.org"));
    follow(step("3. Move the constraints"));
    follow(step("4. Encrypt"));
    follow(step("5. Refuse plaintext"));
    String rewrite = step("6. Remove the old plaintext").text().split("`", -1)[3];
    assertThat(printed).contains(rewrite);
    JdbcClient.create(database).sql(rewrite).update();
  }

  private Page step(String heading) {
    return rollout
        .sections()
        .filter(each -> each.text().startsWith("## " + heading + "\n"))
        .findAny()
        .orElseThrow();
  }

  private void follow(Page section) throws Exception {
    for (Block block : section.blocks()) {
      switch (block.language()) {
        case "properties" -> addProperties(block);
        case "diff" -> {
          project.patch(block.text());
          deploy();
        }
        case "sh" -> {
          for (String line : block.text().lines().toList()) {
            type(line);
          }
        }
        default -> guide.take(block, "prod");
      }
    }
  }

  /** A comment names the file, except in the block that accepts the plaintext of tests. */
  private void addProperties(Block block) throws Exception {
    if (block.text().startsWith("# ")) {
      guide.take(block, "prod");
    } else {
      project.append(TEST_PROPERTIES, block.text());
    }
  }

  private void type(String line) throws Exception {
    if (line.equals("mvn compile")) {
      project.build();
    } else if (line.equals("mvn package")) {
      runTests();
    } else if (line.startsWith("java -jar target/")) {
      assertServes(laptop.serve(line));
      laptop.stop();
    } else if (line.startsWith("java -jar ")) {
      printed.append(server.type(line, 0));
    } else if (line.matches("\\./latchkeyw (init|check) .*")) {
      guide.type(line, "prod");
      printed.append(guide.printed);
    } else if (line.contains("--migration")) {
      printed.append(laptop.type(line + " " + step("With H2").text().split("`", -1)[1], 0));
    } else {
      printed.append(laptop.type(line, 0));
    }
  }

  /** Starts the application as its tests do: with their configuration, on H2. */
  private void runTests() throws IOException {
    project.build();
    assertServes(
        laptop.serve(
            "java -jar target/shop.jar --spring.datasource.url=jdbc:h2:mem:tests"
                + " --spring.config.additional-location=file:"
                + TEST_PROPERTIES));
    laptop.stop();
  }

  private void deploy() throws IOException {

    server.stop();
    Files.copy(
        project.build(), server.directory.resolve("shop.jar"), StandardCopyOption.REPLACE_EXISTING);
    production = server.serve("java -jar shop.jar --spring.profiles.active=prod");
    assertServes(production);
    assertThat(userOf(oldToken, production)).isEqualTo(ALICE);
    assertThat(register(ALICE, production)).isEqualTo("taken");
  }

  private void assertServes(RestClient application) {
    String email = "user%s@example.org".formatted(lastId);
    assertThat(userOf(register(email, application), application)).isEqualTo(email);
    assertThat(register(email, application)).isEqualTo("taken");
  }

  private String register(String email, RestClient application) {
    return application
        .post()
        .uri("/register?id={id}&email={email}", ++lastId, email)
        .retrieve()
        .body(String.class);
  }

  private static String userOf(String token, RestClient application) {
    return application.get().uri("/me?token={token}", token).retrieve().body(String.class);
  }

  private List<String> storedEmails() {
    return JdbcClient.create(database).sql("select email from customer").query(String.class).list();
  }
}
