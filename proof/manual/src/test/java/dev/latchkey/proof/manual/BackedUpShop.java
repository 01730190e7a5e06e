package dev.latchkey.proof.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.backup.internal.BackupWriter;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.proof.manual.recovery.Accounts;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.util.StringUtils;

/**
 * An application in production whose team follows the page on backups. Commands run in a shell.
 * Instances run in this JVM, in which they start much faster.
 */
final class BackedUpShop implements AutoCloseable {

  static final List<String> KEYSETS = List.of("customers", "customers-index", "tokens");
  private static final String PRODUCTION =
      ExistingProject.RESOURCES + "application-prod.properties";

  final BaoServer vault = BaoServer.start();
  final Machine laptop;

  /** The token of each customer. */
  final Map<String, String> tokens = new LinkedHashMap<>();

  private final ExistingProject project;
  private final String user;
  private ConfigurableApplicationContext instance;
  private List<String> secrets;

  /** {@code user} is a new user of the database. */
  BackedUpShop(Path home, String user) throws IOException {
    this.laptop = new Machine(home.toRealPath());
    this.project = new ExistingProject(laptop.directory);
    this.user = user;
  }

  static Page section(String heading) {
    return Page.of("operate/backup.md").section(heading);
  }

  /** Deploys the application, lets it work, and runs the scheduled job once. */
  void goLive(String store) throws Exception {
    PostgresServer postgres = PostgresServer.shared();
    postgres.execute("create user %s password '%s'".formatted(user, ExistingProject.PASSWORD));
    postgres.execute("create schema authorization " + user);
    Sources.write(
        laptop.directory,
        "Shop",
        """
        public class Shop {
          public static void main(String[] args) {
            org.springframework.boot.SpringApplication.run(%s.class, args).close();
          }
        }
        """
            .formatted(Accounts.class.getName()));
    project.append(
        ExistingProject.RESOURCES + "application.properties",
        """
        spring.application.name=shop
        spring.main.web-application-type=none
        latchkey.refresh.interval=1s
        latchkey.keysets.customers.template=AES256_GCM
        latchkey.keysets.customers-index.template=HMAC_SHA256_PRF
        latchkey.keysets.tokens.template=JWT_ES256
        """);
    project.append(
        PRODUCTION,
        """
        spring.datasource.url=%s
        spring.datasource.username=%s
        spring.datasource.password=${vault@secret/shop/prod#password}
        app.pepper=${vault@secret/shop/generated?generate=32#pepper}
        app.old-key=${vault@secret/shop/api?version=2#key}
        app.key=${vault@secret/shop/api#key}
        latchkey.owner=shop-prod
        latchkey.vault.uri=%s
        latchkey.vault.authentication=approle
        latchkey.vault.app-role.role-id=shop-prod
        latchkey.vault.app-role.secret-id-file=%s
        %s
        """
            .formatted(postgres.url(), user, vault.uri(), file("secret-id"), store));
    laptop.variables.put("VAULT_ADDR", vault.uri().toString());
    laptop.variables.put("VAULT_TOKEN", vault.rootToken());
    assertThat(follow("Create the key pair")).doesNotContain("Warning");
    laptop.type("cp ~/offline.json .", 0); // for the drill and the script
    vault.delete("sys/mounts/secret");
    prepareVault();
    vault.post(
        "secret/data/shop/prod", Map.of("data", Map.of("password", ExistingProject.PASSWORD)));
    Stream.of("first-api-key", "second-api-key", "third-api-key")
        .forEach(key -> vault.post("secret/data/shop/api", Map.of("data", Map.of("key", key))));
    start("--spring.jpa.hibernate.ddl-auto=create-only");
    secrets = secrets();
    register();
    rotate();
    assertThat(problems()).extracting(it -> it.kind().name()).containsOnly("key-not-backed-up");

    String log =
        laptop.type(section("Schedule the backup").first("sh").replace("/backups", "."), 0);
    laptop.type("mv shop-*.backup shop.backup", 0);
    assertThat(log)
        .contains(BackupKey.digest(Files.readAllBytes(file("shop.backup"))))
        .doesNotContain(secrets);
    awaitOk();
  }

  /** Follows the guide, and adds the lines for the lazy bean, which no printed policy has. */
  void prepareVault() throws Exception {
    follow("Prepare an empty Vault");
    String late =
        vault.policy(
            "path \"secret/+/shop/late\" { capabilities = [\"create\", \"read\", \"update\"] }");
    vault.post("auth/approle/role/shop-prod", Map.of("token_policies", List.of("shop-prod", late)));
  }

  /** The value of each property and each {@code @Value} that has a reference. */
  private List<String> secrets() {
    return Stream.concat(
            Stream.of("spring.datasource.password", "app.pepper", "app.old-key", "app.key")
                .map(instance.getEnvironment()::getRequiredProperty),
            Stream.of(instance.getBean("salt", String.class)))
        .toList();
  }

  /** Follows the blocks of a section, and returns what its commands print. */
  String follow(String heading) throws Exception {
    StringBuilder printed = new StringBuilder();
    for (Page.Block block : section(heading).blocks()) {
      if (block.language().equals("properties")) {
        project.append(PRODUCTION, block.text());
        Files.copy(project.build(), file("shop.jar"), StandardCopyOption.REPLACE_EXISTING);
      } else {
        for (String line : block.text().lines().toList()) {
          boolean isSecretId = line.contains("-field=secret_id");
          printed.append(
              laptop.type(
                  isSecretId ? "umask 077; %s > new && mv new secret-id".formatted(line) : line,
                  0));
        }
      }
    }
    return printed.toString();
  }

  Path file(String name) {
    return laptop.directory.resolve(name);
  }

  void start(String... arguments) {
    Path resources = file(ExistingProject.RESOURCES);
    String key = "--latchkey.backup.public-key=file:" + resources.resolve("backup-key.json");
    instance =
        new SpringApplicationBuilder(Accounts.class)
            .profiles("prod")
            .properties("spring.config.location=file:%s/".formatted(resources))
            .run(StringUtils.addStringToArray(arguments, key));
  }

  void stop() {
    if (instance != null) {
      instance.close();
    }
  }

  /** Rotates the keys of values and tokens, and uses the new ones. */
  void rotate() {
    for (String each : List.of("customers", "tokens")) {
      instance
          .getBean(RotationService.class)
          .owned(each)
          .orElseThrow()
          .perform(KeyAction.ROTATE, null, true, "alice");
    }
    register();
  }

  private void register() {
    String email = "user%s@example.org".formatted(tokens.size());
    tokens.put(email, instance.getBean(Accounts.class).register(email));
  }

  void refresh(String keyset) {
    instance.getBean(RotationService.class).owned(keyset).orElseThrow().refresh();
  }

  void advance(Duration time) {
    instance.getBean(ApplicationTime.class).advance(time);
  }

  List<Problem> problems() {
    return instance.getBean(ProblemList.class).current();
  }

  List<String> storedEmails() {
    return JdbcClient.create(instance.getBean(DataSource.class))
        .sql("select email from customer order by id")
        .query(String.class)
        .list();
  }

  /** Checks a new instance, and leaves it running with a current backup. */
  void assertNothingIsLost() throws IOException {
    stop();
    start();
    Accounts accounts = instance.getBean(Accounts.class);
    tokens.forEach(
        (email, token) -> {
          assertThat(accounts.emailOf(token)).isEqualTo(email);
          assertThatThrownBy(() -> accounts.register(email))
              .hasStackTraceContaining("duplicate key");
        });
    assertThat(secrets()).isEqualTo(secrets);
    Files.delete(file("shop.backup"));
    assertThat(BackupWriter.write(file("shop.backup"), instance).attention()).isEmpty();
    awaitOk();
  }

  private void awaitOk() {
    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThat(problems()).isEmpty());
  }

  @Override
  public void close() {
    try (vault;
        laptop) {
      stop();
    }
  }
}
