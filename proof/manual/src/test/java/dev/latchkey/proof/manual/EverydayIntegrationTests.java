package dev.latchkey.proof.manual;

import static dev.latchkey.proof.manual.ExistingProject.RESOURCES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.proof.manual.recovery.Accounts;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Follows "Everyday tasks" with an application that is in production. */
@Tag("thorough")
@Timeout(600)
class EverydayIntegrationTests {

  private static final String APPLICATION =
      """
      import dev.latchkey.proof.manual.recovery.Accounts;
      import org.springframework.boot.SpringApplication;
      import org.springframework.context.annotation.Import;

      @Import(Accounts.class)
      public class Shop {
        public static void main(String[] args) {
          try (var context = SpringApplication.run(Shop.class, args)) {
            context.getBean(Accounts.class).register(args[0]);
          }
        }
      }
      """;

  private static final Page WORKERS = Page.of("start/workers.md");

  private final Page manual = Page.of("start/everyday.md");

  @AutoClose private Machine machine;
  private ExistingProject project;

  @BeforeEach
  void createProject(@TempDir Path home) throws IOException {
    machine = new Machine(home.toRealPath());
    project = new ExistingProject(machine.directory);
    project.append(RESOURCES + "application.properties", "spring.application.name=shop\n");
  }

  @Test
  void renamesASecretInTheSealedFile() throws Exception {
    type("latchkey init --profiles prod --used-before no --no-server --secrets-only --apply");
    addASecret();
    machine.variables.put("LATCHKEY_MASTER_KEY_FILE", "../shop-prod.key");

    assertRenames("sed -i.old /payments-key/d src/main/resources/prod.sealed");
  }

  @Test
  void renamesASecretInVault() throws Exception {
    try (BaoServer vault = BaoServer.start()) {
      project.append(SealedShop.PRODUCTION, "latchkey.vault.uri=" + vault.uri() + "\n");
      machine.variables.put("VAULT_ADDR", vault.uri().toString());
      machine.variables.put("VAULT_TOKEN", vault.rootToken());
      addASecret();
      type(manual.section("Put in a new API key").blocks().get(2).text());
      assertThat(type("vault policy read shop-prod")).contains("secret/data/shop/prod");

      assertRenames(manual.section("Rename or delete a secret").blocks().get(1).text());
    }
  }

  private void addASecret() throws Exception {
    Page section = manual.section("Put in a new API key");
    String property = section.first("properties");
    assertThat(type("echo first-value | " + section.first("sh")))
        .contains(property.substring(property.indexOf('=') + 1).strip());
    project.append(SealedShop.PRODUCTION, property);
  }

  private void assertRenames(String deletion) throws Exception {
    List<String> steps = manual.section("Rename or delete a secret").first("sh").lines().toList();
    assertThat(type(steps.get(0))).contains("payments-key: first-value");
    type("echo first-value | " + steps.get(1));
    type(deletion);

    assertThat(type(steps.get(0)))
        .contains("billing-key: first-value")
        .doesNotContain("payments-key");
    assertThat(type(manual.section("List and read secrets").first("sh")))
        .contains("shop", "billing-key")
        .doesNotContain("first-value");
  }

  @Test
  void copiesToStagingSharesAKeysetAndDecryptsForARollback() throws Exception {
    Sources.write(machine.directory, "Shop", APPLICATION);
    project.append(
        RESOURCES + "application.properties",
        """
        spring.main.web-application-type=none
        latchkey.refresh.interval=1s
        latchkey.rotation.drain=0s
        latchkey.keysets.customers.template=AES256_GCM
        latchkey.keysets.customers-index.template=HMAC_SHA256_PRF
        latchkey.keysets.tokens.template=JWT_ES256
        """);
    try (PostgresServer postgres = PostgresServer.start()) {
      JdbcTemplate production = goLive(postgres, "prod");
      JdbcTemplate staging = goLive(postgres, "staging");
      staging.update("delete from customer");
      staging.update(
          "insert into customer select * from json_populate_recordset(null::customer, ?::json)",
          production.queryForObject("select json_agg(customer) from customer", String.class));
      Page section = manual.section("Copy production's data to staging");

      staging.update(section.first("sql"));
      staging.update("update customer set email = concat(id, '@example.org')");
      type(section.first("sh"));

      assertThat(emailIn(staging)).doesNotContain("@example.org");
      assertThat(machine.type(register("1@example.org", "staging"), 1))
          .contains("duplicate key", "email_index");

      machine.variables.put("LATCHKEY_MASTER_KEY_FILE", "../shop-prod.key");
      assertThatAWorkerUsesTheSameKeys();
      assertThatASecondServiceUsesTheSameKeys();

      project.append(SealedShop.PRODUCTION, "latchkey.fields.plaintext.customer.email=write\n");
      build();
      addTheEntityToTheProject();
      followTheWayBack();
      production.execute(Files.readString(machine.directory.resolve("decrypt.sql")));

      assertThat(emailIn(production)).isEqualTo("ann");
      assertThatThrownBy(
              () -> production.update("insert into customer (id, email) values (0, 'ann')"))
          .isInstanceOf(DuplicateKeyException.class);
    }
  }

  /** Types the commands of steps 3 and 4, to which a rollback and a removal both lead. */
  private void followTheWayBack() throws Exception {
    assertThat(
            List.of(
                manual.section("Roll a deployment back"),
                Page.of("start/remove.md").section("2. Decrypt the columns")))
        .allSatisfy(it -> assertThat(it.text()).contains("existing-rows.md#the-way-back"));
    String steps = Page.of("fields/existing-rows.md").section("The way back").text();

    type(firstMatch("java -jar .*", steps));
    String status = firstMatch("--latchkey.action=status [^`]*", steps);
    // exits with 4, because this application has never written a backup
    assertThat(machine.type("java -jar shop.jar --spring.profiles.active=prod " + status, 4))
        .contains("used by 0 rows of customer.email", "--decrypt --migration", "key-not-backed-up");
    type(firstMatch("\\./latchkeyw encrypt-column [^`]*", steps).replace("FILE", "decrypt.sql"));
  }

  private static String firstMatch(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group();
  }

  /** The command reads the project's own classes. */
  private void addTheEntityToTheProject() throws IOException {
    ClassPathResource entity = new ClassPathResource("Customer.class", Accounts.class);
    Path file = machine.directory.resolve("target/classes").resolve(entity.getPath());
    Files.createDirectories(file.getParent());
    Files.write(file, entity.getContentAsByteArray());
  }

  private JdbcTemplate goLive(PostgresServer postgres, String profile) throws Exception {
    postgres.execute("create database " + profile);
    String url = postgres.url().replaceFirst("postgres$", profile);
    JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url, "postgres", ""));
    jdbc.execute(Page.of("stores/database.md").section("Create the table").first("sql"));
    project.append(
        RESOURCES + "application-" + profile + ".properties",
        "spring.datasource.url=" + url + "\nspring.datasource.username=postgres\n");
    machine.variables.remove("LATCHKEY_MASTER_KEY_FILE");
    type("latchkey init --used-before no --no-server --apply --profiles " + profile);
    machine.variables.put("LATCHKEY_MASTER_KEY_FILE", "../shop-" + profile + ".key");
    build();
    type(register("ann", profile) + " --spring.jpa.hibernate.ddl-auto=create-only");
    return jdbc;
  }

  private void assertThatAWorkerUsesTheSameKeys() throws Exception {
    project.append(
        RESOURCES + "application-worker.properties",
        WORKERS.section("Add a worker").first("properties"));
    build();
    assertThat(machine.type(register("ann", "prod,worker"), 1))
        .contains("duplicate key", "email_index");
  }

  private void assertThatASecondServiceUsesTheSameKeys() throws Exception {
    String properties = WORKERS.section("Read the data from a second service").first("properties");
    String reports =
        register("ann", "prod")
            + " --latchkey.owner=reports "
            + String.join(" ", properties.lines().map("--"::concat).toList());
    assertThat(machine.type(reports, 1)).contains("duplicate key", "email_index");
  }

  private void build() throws Exception {
    Files.copy(project.build(), machine.directory.resolve("shop.jar"), REPLACE_EXISTING);
  }

  private static String register(String email, String profile) {
    return "java -jar shop.jar " + email + " --spring.profiles.active=" + profile;
  }

  private static @Nullable String emailIn(JdbcTemplate database) {
    return database.queryForObject("select email from customer", String.class);
  }

  private String type(String commands) throws Exception {
    return SealedShop.type(machine, commands);
  }
}
