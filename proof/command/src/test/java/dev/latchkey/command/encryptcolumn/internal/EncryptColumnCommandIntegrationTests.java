package dev.latchkey.command.encryptcolumn.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.command.FirstStartup;
import dev.latchkey.command.Run;
import dev.latchkey.command.Terminal;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.PostgresServer;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

class EncryptColumnCommandIntegrationTests {

  private static final String TABLE =
      "create table shop_customer (id bigint primary key, first_name varchar(20) not null, born"
          + " date)";

  @TempDir private Path home;

  private Path project;
  private JdbcClient jdbc;

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Shop {

    /** Other tests have entities in this package. */
    @Bean
    PersistenceManagedTypes entities() {
      return PersistenceManagedTypes.of(ShopCustomer.class.getName());
    }
  }

  @BeforeEach
  void createProject() throws IOException {
    project = Files.createDirectory(home.resolve("shop"));
    compile("ShopCustomer");
  }

  @AfterEach
  void dropRows() {
    if (jdbc != null) {
      jdbc.sql("drop table if exists shop_customer").update();
    }
  }

  @Test
  void encryptsRowsOfPostgresThatTheApplicationThenReads() throws Exception {
    Map<String, Object> shop = configure(PostgresServer.shared().url(), "postgres");
    fill("generate_series(1, 700) as rows(n)");

    String alter =
        movesRows(
            shop,
            "alter table shop_customer alter column born set data type varchar(255),"
                + " alter column first_name set data type varchar(1435);");

    assertThat(alter).contains("500 of 700").doesNotContain("Alice");
  }

  @Test
  void encryptsRowsOfMariaDbThatTheApplicationThenReads() throws Exception {
    Map<String, Object> shop = configure(MariaDbServer.shared().url(), "root");
    fill("(select seq as n from seq_1_to_700) as numbers");

    movesRows(
        shop,
        "alter table shop_customer modify born varchar(255),"
            + " modify first_name varchar(1435) collate latin1_swedish_ci not null;");
  }

  /** What the command printed in the end. */
  private String movesRows(Map<String, Object> shop, String... alterations) throws Exception {
    Run counted = Run.in(project, "encrypt-column", "--apply");

    assertThat(counted.err()).isEmpty();
    assertThat(counted.code()).isEqualTo(1);
    assertThat(counted.out())
        .contains("shop_customer.first_name: 700 plain, 0 encrypted")
        .contains(alterations);
    for (String each : alterations) {
      jdbc.sql(each).update();
    }
    Run planned = Run.in(project, "encrypt-column");
    assertThat(planned.out()).contains("Nothing was changed");
    assertThat(encrypted()).isZero();

    Run applied = new Terminal(Map.of()).type(Terminal.advisedBy(planned).get(0));

    assertThat(applied.err()).isEmpty();
    assertThat(applied.code()).isZero();
    assertThat(encrypted()).isEqualTo(700);
    assertThat(Run.in(project, "encrypt-column").out())
        .contains("shop_customer.first_name: 0 plain, 700 encrypted");
    readInApplication(shop);
    assertThat(withoutStore().out()).contains("shop_customer.first_name: 0 plain, 700 encrypted");
    return applied.out();
  }

  private Run withoutStore() {
    return new Terminal(Map.of("LATCHKEY_STORE_FILE_DIRECTORY", "none"))
        .latchkey("encrypt-column", "--project", project);
  }

  @Test
  void countsAndChecksClassesOfGradleWithoutAKeyset() throws IOException {
    configure(PostgresServer.shared().url(), "postgres");
    fill("generate_series(1, 3) as rows(n)");
    Files.move(
        project.resolve("target/classes"),
        Files.createDirectories(project.resolve("build/classes/java")).resolve("main"));
    Terminal otherOwner = new Terminal(Map.of("LATCHKEY_OWNER", "other"));

    for (Run run :
        List.of(withoutStore(), otherOwner.latchkey("encrypt-column", "--project", project))) {
      assertThat(run.err()).isEmpty();
      assertThat(run.out())
          .doesNotContain("could not be read")
          .contains("shop_customer.born: 3 plain, 0 encrypted")
          .contains("alter column first_name set data type varchar(1435);");
    }
    assertThat(otherOwner.latchkey("encrypt-column", "--apply", "--project", project).err())
        .contains("does not exist yet");
  }

  @Test
  void countsCiphertextsOfAnotherStoreApart() throws IOException {
    Map<String, Object> shop = configure(PostgresServer.shared().url(), "postgres");
    fill("generate_series(1, 3) as rows(n)");
    jdbc.sql("alter table shop_customer alter first_name type text, alter born type text").update();
    assertThat(Run.in(project, "encrypt-column", "--apply").code()).isZero();
    jdbc.sql("insert into shop_customer values (4, 'Bob', null)").update();
    String other = home.resolve("other").toString();
    shop.put("latchkey.store.file.directory", other);
    FirstStartup.createKeysets(shop, "customers");

    Run run =
        new Terminal(Map.of("LATCHKEY_STORE_FILE_DIRECTORY", other))
            .latchkey("encrypt-column", "--project", project);

    assertThat(run.out())
        .contains("first_name: 1 plain, 0 encrypted", "born: 0 plain, 0 encrypted")
        .contains("3 more look encrypted, but with no key of keyset customers")
        .doesNotContain("--apply");
    assertThat(run.code()).isOne();
  }

  @Test
  void encryptsNothingThatAForeignKeyWouldLoseTrackOf() throws IOException {
    configure(PostgresServer.shared().url(), "postgres");
    fill("generate_series(1, 1) as rows(n)");
    jdbc.sql(
            "alter table shop_customer alter first_name type text, add unique (first_name),"
                + " add friend text references shop_customer (first_name) on update set null")
        .update();

    Run refused = Run.in(project, "encrypt-column", "--apply");

    assertThat(refused.code()).isOne();
    assertThat(refused.out())
        .contains("first_name has a foreign key that refers to it", "drop constraint");
    assertThat(jdbc.sql("select first_name from shop_customer").query(String.class).single())
        .doesNotStartWith("lk:");
  }

  @Test
  void sendsTheTokenOfTheUserToNoDatabase() throws IOException {
    configure(PostgresServer.shared().url(), "postgres");
    String token = "hvs.token-of-the-user-7b1f";
    Files.writeString(home.resolve("token"), token);
    Files.writeString(
        project.resolve("application.yml"),
        "{latchkey.directory.root: '%s', spring.datasource.password: '${dir@token#}'}"
            .formatted(home));

    Run run =
        new Terminal(Map.of("VAULT_TOKEN", token)).latchkey("encrypt-column", "--project", project);

    assertThat(run.err()).startsWith("spring.datasource refers to your Vault token");
  }

  private void readInApplication(Map<String, Object> properties) {
    new ApplicationContextRunner()
        .withUserConfiguration(Shop.class)
        .withPropertyValues("spring.flyway.enabled=false")
        .withPropertyValues(
            properties.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .toArray(String[]::new))
        .run(
            shop -> {
              try (EntityManager entities =
                  shop.getBean(EntityManagerFactory.class).createEntityManager()) {
                ShopCustomer customer = entities.find(ShopCustomer.class, 7L);
                assertThat(customer.firstName).isEqualTo("Alice 7");
                assertThat(customer.birthday).isEqualTo(LocalDate.of(2000, 2, 29));
              }
            });
  }

  @Test
  void projectWithoutEncryptedAttributesIsReported() throws IOException {
    Run run = Run.in(project, "encrypt-column", "--classes", "build/classes/java/main");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains("build/classes/java/main", "compile the project");
  }

  @Test
  void missingTableIsReported() throws IOException {
    configure(PostgresServer.shared().url(), "postgres");

    Run run = Run.in(project, "encrypt-column");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.err()).contains("shop_customer", "run the command again");
  }

  @Test
  void rowThatViolatesAConstraintIsNotPrinted() throws IOException {
    configure(PostgresServer.shared().url(), "postgres");
    fill("generate_series(1, 2) as rows(n)");
    jdbc.sql("alter table shop_customer alter column born set data type varchar(255)").update();
    jdbc.sql("alter table shop_customer alter column first_name set data type varchar(255)")
        .update();
    jdbc.sql("alter table shop_customer add check (id < 0 or first_name like 'Alice %')").update();

    Run run = Run.in(project, "encrypt-column", "--apply");

    assertThat(run.code()).isEqualTo(1);
    assertThat(run.out()).contains("Encrypted 0, failed 2");
    assertThat(run.out() + run.err()).contains("SQL state 23514").doesNotContain("Alice", "lk:");
  }

  @Test
  void encryptsOnlyWhatTheApplicationWouldReadAlike() throws IOException {
    Files.delete(project.resolve("target/classes/ShopCustomer.class"));
    compile("ShopVisit");
    configure(PostgresServer.shared().url(), "postgres");
    jdbc.sql(
            "create table shop_customer (id bigint primary key, note oid, began text, lasted text,"
                + " ended text)")
        .update();
    String time = "2026-05-04 10:00:00+00";
    jdbc.sql("insert into shop_customer values (1, lo_from_bytea(0, 'secret'), ?, '90', ?)")
        .params(time, time)
        .update();

    Run advised = Run.in(project, "encrypt-column", "--apply");
    advised
        .out()
        .lines()
        .filter(line -> line.startsWith("  alter"))
        .forEach(statement -> jdbc.sql(statement).update());
    Run applied = Run.in(project, "encrypt-column", "--apply");

    assertThat(applied.code()).isEqualTo(1);
    assertThat(applied.out())
        .contains("shop_customer.began: only the application knows")
        .contains("shop_customer.lasted: only the application knows")
        .contains("shop_customer.guide: only the application knows");
    Map<String, Object> row = jdbc.sql("select * from shop_customer").query().singleRow();
    assertThat(row).containsEntry("began", time).containsEntry("ended", time);
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class, FieldCipherAutoConfiguration.class))
        .withPropertyValues(
            Files.readAllLines(project.resolve("application.properties")).toArray(String[]::new))
        .run(
            shop ->
                assertThat(
                        shop.getBean(FieldCiphers.class)
                            .of("customers")
                            .column("visit", "note", String.class)
                            .fromText((String) row.get("note")))
                    .isEqualTo("secret"));
  }

  @Test
  void usesTheOperatorsTokenAndOtherwiseTheApplicationsLogin() throws IOException {
    configure(PostgresServer.shared().url(), "postgres");
    fill("generate_series(1, 3) as rows(n)");
    try (BaoServer server = BaoServer.start()) {
      server.post("sys/mounts/transit", Map.of("type", "transit"));
      server.post("secret/data/shop", Map.of("data", Map.of("user", "postgres")));
      String uri = server.uri().toString();
      FirstStartup.createKeysets(
          Map.of("latchkey.vault.uri", uri, "latchkey.vault.token", server.rootToken()),
          "customers");
      Path login = home.resolve("token-of-the-application");
      Files.write(
          project.resolve("application-prod.properties"),
          List.of(
              "latchkey.store.type=vault",
              "latchkey.vault.uri=" + uri,
              "latchkey.vault.token-file=" + login,
              "spring.datasource.username=${vault@secret/shop#user}"));
      Object[] command = {"encrypt-column", "--apply", "--profiles", "prod", "--project", project};

      Run asOperator =
          new Terminal(Map.of("VAULT_ADDR", uri, "VAULT_TOKEN", server.rootToken()))
              .latchkey(command);
      Files.writeString(login, server.rootToken());
      Run refused =
          new Terminal(Map.of("VAULT_ADDR", uri, "VAULT_TOKEN", server.token("default")))
              .latchkey(command);
      Run asApplication = new Terminal(Map.of()).latchkey(command);

      assertThat(List.of(asOperator, refused, asApplication))
          .allSatisfy(each -> assertThat(each.out()).contains("first_name: 3 plain"));
      assertThat(asOperator.out())
          .contains("with the token in VAULT_TOKEN", "app.jar --spring.profiles.active=prod");
      assertThat(refused.err()).contains("Trying the application's login");
      assertThat(asApplication.out()).contains("with the application's login");
    }
  }

  @Test
  void passwordInTheUrlIsNotPrintedWithoutADriver() throws IOException {
    configure("jdbc:unknown://db.example.org/shop?password=canary", "shop");
    jdbc = null;

    Run run = Run.in(project, "encrypt-column");

    assertThat(run.err()).contains("No suitable driver").doesNotContain("canary");
  }

  @Test
  void missingDatabaseIsReported() throws IOException {
    configure("", "");

    assertThat(Run.in(project, "encrypt-column").err()).contains("spring.datasource.url");
  }

  private Map<String, Object> configure(String url, String user) throws IOException {
    Map<String, Object> properties =
        new HashMap<>(
            Map.of(
                "spring.application.name", "shop",
                "latchkey.store.type", "file",
                "latchkey.store.file.directory", project.resolve("store").toString(),
                "latchkey.store.file.key", home.resolve("store.key").toString(),
                "latchkey.keysets.customers.template", "AES256_GCM"));
    if (!url.isEmpty()) {
      properties.put("spring.datasource.url", url);
      properties.put("spring.datasource.username", user);
      jdbc = JdbcClient.create(new DriverManagerDataSource(url, user, ""));
    }
    List<String> lines =
        properties.entrySet().stream().map(each -> each.getKey() + "=" + each.getValue()).toList();
    Files.write(project.resolve("application.properties"), lines);
    FirstStartup.createKeysets(properties, "customers");
    return properties;
  }

  private void fill(String numbers) {
    jdbc.sql(TABLE).update();
    jdbc.sql(
            "insert into shop_customer select n, concat('Alice ', n), date '2000-02-29' from "
                + numbers)
        .update();
  }

  private void compile(String entity) throws IOException {
    Path classes = Files.createDirectories(project.resolve("target/classes"));
    try (InputStream compiled = getClass().getResourceAsStream(entity + ".class")) {
      assertThat(compiled).isNotNull();
      Files.copy(compiled, classes.resolve(entity + ".class"));
    }
  }

  private long encrypted() {
    return jdbc.sql("select count(*) from shop_customer where first_name like 'lk:%'")
        .query(Long.class)
        .single();
  }
}
