package dev.latchkey.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.internal.Backup;
import dev.latchkey.key.document.internal.BackupKey;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A project whose keysets are in PostgreSQL, and whose password for it is sealed. */
class KeysetsInDatabaseIntegrationTests {

  private static final String PASSWORD = "c4nary-Xq7Zt9LmW2";

  @TempDir Path home;
  private SealedProject shop;
  private JdbcTemplate jdbc;
  private String url;
  private Object[] backup;
  private String digest;

  @BeforeEach
  void deploy() throws IOException {
    PostgresServer postgres = PostgresServer.shared();
    String user = "shop_" + UUID.randomUUID().toString().replace('-', '_');
    postgres.execute("create user %s password '%s'".formatted(user, PASSWORD));
    postgres.execute("create schema authorization " + user);
    url = postgres.url() + (postgres.url().contains("?") ? "&" : "?") + "currentSchema=" + user;
    jdbc = new JdbcTemplate(new DriverManagerDataSource(url, user, PASSWORD));
    jdbc.execute(resource("jdbc/schema-postgresql.sql"));
    shop = new SealedProject(home);
    shop.configure(
        """
        spring.datasource.url=%s
        spring.datasource.username=%s
        spring.datasource.password=${vault@secret/db#password}
        latchkey.store.type=jdbc
        latchkey.store.create-keys-at=jdbc:latchkey_keysets/shop
        latchkey.store.jdbc.initialize-schema=always
        latchkey.kms.type=master-key
        latchkey.keysets.customers.template=AES256_GCM
        """
            .formatted(url, user));
    shop.put("secret/db password", PASSWORD);
    shop.useKey("first.key");
    backUp();
  }

  @Test
  void checksTheKeysetsAndCreatesNothing() {
    assertThat(shop.ok("check")).contains("keyset customers: will be created by the first startup");
    assertThat(jdbc.queryForList("select name from latchkey_keysets")).hasSize(1);

    jdbc.execute("delete from latchkey_keysets");
    assertThat(shop.fails("check")).contains("lost its rows");

    jdbc.execute("drop table latchkey_keysets");
    assertThat(shop.ok("check")).contains("skipped  keyset customers: Table latchkey_keysets");

    shop.variables.put("SPRING_DATASOURCE_URL", "${DATABASE_URL}");
    assertThat(shop.ok("check")).contains("skipped  keyset customers", "DATABASE_URL");
  }

  @Test
  void checkLogsInWithAnImportedPassword() {
    shop.put("secret/login password", PASSWORD);
    shop.put("secret/db password", "overridden");
    shop.variables.put("SPRING_CONFIG_IMPORT", "latchkey:secret/login?prefix=spring.datasource.");

    assertThat(shop.ok("check")).contains("keyset customers: will be created by the first startup");
  }

  @Test
  void needsTheUrlAndNotOnlyThePasswordWhileAnImportIsLost() throws IOException {
    createCustomers();
    shop.variables.put("SPRING_CONFIG_IMPORT", "latchkey:secret/lost");
    shop.variables.put("SPRING_DATASOURCE_PASSWORD", PASSWORD);
    assertThat(shop.fails("check")).contains("skipped  keyset customers", "SPRING_DATASOURCE_URL");
    assertThat(shop.fails("backup recover --apply", backup)).contains("SPRING_DATASOURCE_URL");
    assertThat(shop.fails("encrypt-column --apply")).contains("SPRING_DATASOURCE_URL");
    assertThat(firstName()).isEqualTo("Alice");

    shop.variables.put("SPRING_DATASOURCE_URL", url);
    shop.ok("backup recover --apply", backup);
    shop.ok("encrypt-column --apply");

    assertThat(firstName()).startsWith("lk:");
  }

  @Test
  void recoversALostImportFromABackupThatTheOperatorVouchesFor() throws IOException {
    Files.delete(shop.sealed());
    shop.ok("secret keygen --key-file ~/new.key");
    shop.useKey("new.key");
    shop.variables.put("SPRING_CONFIG_IMPORT", "latchkey:secret/db");
    assertThat(shop.fails("backup recover", backup)).contains("SPRING_DATASOURCE_URL", "--sha256");

    shop.ok("backup recover --force --apply --sha256 " + digest, backup);

    assertThat(shop.ok("check")).contains("keyset customers: generation");
  }

  @Test
  void checkWarnsOfAMissingTableWithSqlThatCreatesIt() {
    shop.variables.put("LATCHKEY_STORE_JDBC_INITIALIZESCHEMA", "embedded");
    assertThat(shop.ok("check")).contains("No problems");
    shop.variables.put("LATCHKEY_STORE_JDBC_TABLE", "shop_keys");
    assertThat(shop.fails("check"))
        .contains("PROBLEM  deployment", "create-keys-at=jdbc:shop_keys/shop");
    shop.variables.put("LATCHKEY_STORE_CREATEKEYSAT", "jdbc:shop_keys/shop");

    String check = shop.ok("check");

    assertThat(check)
        .contains("WARNING  Table shop_keys does not exist", "Warnings: 1")
        .doesNotContain("No problems");
    jdbc.execute(check.substring(check.indexOf("CREATE TABLE"), check.lastIndexOf(';')));
    assertThat(shop.ok("check")).contains("No problems").doesNotContain("skipped");
  }

  @Test
  void checkDoesNotWarnOfATableThatBelongsInAnotherDatabase() {
    shop.variables.put("LATCHKEY_STORE_JDBC_INITIALIZESCHEMA", "embedded");
    jdbc.execute("drop table latchkey_keysets");
    shop.files.file("src/main/java/Keys.java", "class Keys { @LatchkeyDataSource Object keys; }");

    assertThat(shop.ok("check")).contains("skipped  keyset").doesNotContain("WARNING");
  }

  @Test
  void checkIsIncompleteWhenTheLoginFails() {
    jdbc.execute("drop table latchkey_keysets"); // as before the first deployment
    assertThat(shop.ok("check")).contains("No problems");

    shop.variables.put("SPRING_DATASOURCE_USERNAME", "unknown");

    assertThat(shop.ok("check"))
        .contains("skipped  keyset customers", "Incomplete: ")
        .doesNotContain("No problems");
  }

  @Test
  void checkRehearsesAnImportWithoutTheTable() {
    jdbc.execute("drop table latchkey_keysets");
    shop.put("secret/jwt key", "c4nary-Zk48!".repeat(3));
    shop.variables.put("LATCHKEY_KEYSETS_CUSTOMERS_IMPORTFROM", "file:/on/the/server/keys.json");
    shop.variables.put("LATCHKEY_KEYSETS_TOKENS_IMPORTFROM", "property:jwt.secret");
    shop.variables.put("JWT_SECRET", "${vault@secret/jwt#key}");
    shop.variables.put("LATCHKEY_KEYSETS_TOKENS_IMPORTENCODING", "text");
    shop.variables.put("LATCHKEY_KEYSETS_TOKENS_TEMPLATE", "JWT_HS256");
    assertThat(shop.ok("check")).contains("No problems");

    shop.variables.put("LATCHKEY_KEYSETS_TOKENS_TEMPLATE", "JWT_HS512");
    assertThat(shop.fails("check")).contains("PROBLEM  keyset tokens").doesNotContain("c4nary");

    shop.variables.put("SPRING_DATASOURCE_USERNAME", "unknown");
    assertThat(shop.ok("check")).contains("WARNING  Unless keyset tokens exists already");
  }

  @Test
  void checkFindsAKeysetThatStillNeedsTheOldKey() {
    shop.ok("backup recover --apply", backup);
    assertThat(shop.ok("check")).contains("keyset customers: generation");

    shop.ok("secret rekey --key-file ~/new.key");
    shop.useKey("new.key");

    assertThat(shop.fails("check")).contains("PROBLEM  keyset customers");
  }

  @Test
  void encryptsAColumnAndDecryptsItAfterTheMasterKeyIsLost() throws IOException {
    shop.ok("backup recover --apply", backup);
    createCustomers();
    shop.ok("encrypt-column --apply");
    assertThat(firstName()).startsWith("lk:");
    Files.delete(shop.sealed());
    Files.delete(home.resolve("first.key"));
    shop.ok("secret keygen --key-file ~/new.key");
    shop.useKey("new.key");

    assertThat(shop.fails("backup recover", backup)).contains("--sha256");
    assertThat(shop.fails("backup recover --apply", backup)).contains("add --force");
    assertThat(shop.ok("backup recover --force --sha256 " + digest, backup))
        .doesNotContain(PASSWORD);
    assertThat(shop.sealed()).content().hasLineCount(1);
    shop.ok("backup recover --force --apply", backup);

    shop.files.file(
        "application.properties", "latchkey.fields.plaintext.shop_customer.first_name=write");
    shop.ok("encrypt-column --decrypt --apply");
    assertThat(firstName()).isEqualTo("Alice");
  }

  @Test
  void countsRowsWithoutTheKeyIfThePasswordIsGiven() throws IOException {
    shop.ok("backup recover --apply", backup);
    createCustomers();
    shop.variables.remove("LATCHKEY_MASTER_KEY_FILE");
    assertThat(shop.fails("encrypt-column")).contains("LATCHKEY_MASTER_KEY_FILE");

    shop.variables.put("SPRING_DATASOURCE_PASSWORD", PASSWORD);

    assertThat(shop.ok("encrypt-column")).contains("Only --apply needs the keys", "1 plain");
    assertThat(shop.fails("encrypt-column --apply")).contains("No master key");
    assertThat(shop.fails("backup recover --apply --force", backup)).contains("master key");
  }

  @Test
  void plansASecondColumnWithOnlyThePasswordOfTheDatabase() throws IOException {
    shop.ok("backup recover --apply", backup);
    createCustomers();
    shop.ok("encrypt-column --apply");
    jdbc.execute("alter table shop_customer alter born type date using date '2000-01-31'");
    shop.variables.remove("LATCHKEY_MASTER_KEY_FILE");
    String line = "encrypt-column --with-pause --write-properties --migration V3__born.sql";
    assertThat(shop.fails(line)).contains("set SPRING_DATASOURCE_PASSWORD");

    shop.variables.put("SPRING_DATASOURCE_PASSWORD", PASSWORD);

    assertThat(shop.ok(line)).contains("Saved to").doesNotContain(PASSWORD, "CREATE TABLE");
    assertThat(shop.files.directory().resolve("V3__born.sql"))
        .content()
        .contains("alter column born")
        .doesNotContain("first_name");
  }

  @Test
  void usesTheSealedFileOfAProjectWithoutKeysetsForABackup() throws IOException {
    shop.configure("");
    assertThat(shop.fails("backup recover --apply", backup)).contains("does not name a store");
    Files.delete(shop.sealed());
    shop.ok("secret keygen --key-file ~/new.key");
    shop.useKey("new.key");
    write(List.of());

    shop.ok("backup recover --apply", backup);

    assertThat(shop.ok("secret get secret/db --reveal")).contains(PASSWORD, "port: 5432");
    assertThat(shop.files.directory().resolve(".latchkey")).doesNotExist();
  }

  @Test
  void recoversAProjectWithAnImportOfAnotherLibrary() throws IOException {
    shop.configure("spring.config.import=sm@\nmail.password=${sm@shop/mail}");
    Files.delete(shop.sealed());
    write(List.of());

    shop.ok("secret keygen --key-file ~/new.key");
    shop.useKey("new.key");
    shop.ok("backup recover --apply", backup);

    assertThat(shop.ok("secret get secret/db --reveal")).contains(PASSWORD);
  }

  private void createCustomers() throws IOException {
    jdbc.execute("create table shop_customer (id bigint primary key, first_name text, born text)");
    jdbc.execute("insert into shop_customer values (1, 'Alice', null)");
    shop.files.file(
        "target/classes/ShopCustomer.class",
        resource("command/encryptcolumn/internal/ShopCustomer.class"));
  }

  private String firstName() {
    return jdbc.queryForObject("select first_name from shop_customer", String.class);
  }

  private void backUp() throws IOException {
    Path privateKey = home.resolve("offline.json");
    shop.ok("backup keygen --private-key", privateKey, "--public-key", home.resolve("public.json"));
    KeysetDraft keys =
        KeysetEditor.create(
                new KeysetId("shop", "customers"), KeysetTemplate.of("AES256_GCM"), Duration.ZERO)
            .draft(false);
    write(List.of(new Backup.Keyset(KeysetSnapshot.of(keys, 1, Instant.EPOCH), Map.of())));
    backup = new Object[] {home.resolve("shop.backup"), "--private-key", privateKey};
  }

  private void write(List<Backup.Keyset> keysets) throws IOException {
    byte[] bytes =
        BackupKey.parsePublic(Files.readString(home.resolve("public.json")), "key")
            .seal(
                new Backup(
                    Instant.EPOCH,
                    "shop",
                    keysets,
                    Map.of("secret/db", Map.of("password", PASSWORD, "port", 5432)),
                    Map.of(),
                    List.of()));
    Files.write(home.resolve("shop.backup"), bytes);
    digest = BackupKey.digest(bytes);
  }

  private static String resource(String name) throws IOException {
    return new ClassPathResource("dev/latchkey/" + name).getContentAsString(ISO_8859_1);
  }
}
