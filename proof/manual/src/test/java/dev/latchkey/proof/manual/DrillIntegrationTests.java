package dev.latchkey.proof.manual;

import static dev.latchkey.proof.manual.ShopWithBackups.force;
import static dev.latchkey.proof.manual.ShopWithBackups.register;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import com.sun.net.httpserver.HttpServer;
import dev.latchkey.LatchkeyException;
import dev.latchkey.action.internal.ActionRun;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.backup.internal.BackupWriter.Written;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.hikari.HikariSecretAutoConfiguration;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.Tenants;
import dev.latchkey.store.Backend;
import dev.latchkey.test.BaoServer;
import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The verdicts of the action {@code drill}, and what it leaves alone. */
@ExtendWith(OutputCaptureExtension.class)
class DrillIntegrationTests {

  private ShopWithBackups shop;

  @BeforeEach
  void setUp(@TempDir Path home) throws IOException {
    shop = new ShopWithBackups(home);
    shop.setUp();
  }

  private Written deployAndBackUp() {
    try (ConfigurableApplicationContext instance = shop.start()) {
      register(instance);
      return shop.backUp(instance);
    }
  }

  @Test
  void failsExactlyIfTheFileLacksAKeyOfTheRows() {
    List<Written> files = new ArrayList<>();
    try (ConfigurableApplicationContext instance = shop.start()) {
      for (String keyset :
          List.of("customers", "customers", "customers-index", "customers-index")) {
        register(instance);
        files.add(shop.backUp(instance));
        force(KeyAction.ROTATE, keyset, instance);
      }
      register(instance);
    }
    List<Long> needed =
        shop.sql.query(
            "select substr(decode(substr(email, 4), 'base64'), 2, 4) from customer union select substr(email_index, 2, 4) from customer",
            (row, number) -> new BigInteger(1, row.getBytes(1)).longValue());
    List<Integer> gaps = new ArrayList<>();
    for (Written file : files) {
      Set<Long> lacked = new HashSet<>(needed);
      file.contents().keysets().values().forEach(keys -> lacked.removeAll(keys.keySet()));
      gaps.add(lacked.size());

      JsonNode verdict =
          JsonMapper.shared()
              .readTree(
                  drill(file, "--latchkey.format=json").exitingWith(lacked.isEmpty() ? 0 : 4));

      assertThat(verdict.required("passed").booleanValue()).isEqualTo(lacked.isEmpty());
      assertThat(needed)
          .filteredOn(key -> verdict.required("problems").toString().contains("key " + key))
          .hasSameElementsAs(lacked);
      assertThat(verdict.propertyNames()).contains("checked", "notChecked", "sha256");
    }
    assertThat(gaps).containsExactly(2, 1, 1, 0);
  }

  @Test
  void passesAfterACompromiseWithoutAWriteOrARequestToVault(CapturedOutput log) throws IOException {
    Written file;
    try (ConfigurableApplicationContext instance = shop.start()) {
      register(instance);
      force(KeyAction.COMPROMISE, "customers", instance);
      register(instance);
      file = shop.backUp(instance);
    }
    List<URI> requests = new CopyOnWriteArrayList<>();
    HttpServer vault =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    vault.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI());
          exchange.close();
        });
    vault.start();
    try {
      Files.delete(shop.home.resolve("master.key"));
      shop.configure(
          "latchkey.vault.uri=http://127.0.0.1:" + vault.getAddress().getPort(),
          "latchkey.vault.token=token",
          "latchkey.kms.type=transit",
          "latchkey.keysets.customers.minimum-generation=2",
          "latchkey.keysets.tokens.import-from=vault:",
          "latchkey.store.file.directory=" + shop.home.resolve("store"),
          "spring.flyway.url=${spring.datasource.url}",
          "app.optional=${vault@secret/optional#key:none}");
      List<Object> before = state();
      int logged = log.getAll().length();

      assertThat(drill(file, "--logging.level.root=info").exitingWith(0))
          .startsWith("The drill has passed")
          .contains(
              file.contents().sha256(),
              "Database: postgres",
              "Checked: keyset customers has the keys of all 2 values, and a sample decrypts.",
              "Not checked: keyset tokens has no counted data.",
              "Not checked: any keyset that only another profile declares",
              "Not checked: secret vault@secret/optional",
              "Note: ")
          .doesNotContain("other data of keyset", "because there are none");

      assertThat(log.getAll().substring(logged))
          .doesNotContain("--latchkey.action", ShopWithBackups.PASSWORD);
      assertThat(state()).isEqualTo(before);
      assertThat(requests).isEmpty();
    } finally {
      vault.stop(0);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void notesAnOutdatedIndexOnlyWhileRowsHaveAnOlderKey(boolean isUnique) throws IOException {
    shop.configure("latchkey.refresh.interval=1s", "latchkey.rotation.drain=1s");
    Written file;
    try (ConfigurableApplicationContext instance = shop.start()) {
      register(instance);
      force(isUnique ? KeyAction.COMPROMISE : KeyAction.ROTATE, "customers-index", instance);
      force(KeyAction.ROTATE, "customers-index", instance);
      file = shop.backUp(instance);
    }
    if (!isUnique) {
      shop.configure("spring.jpa.hibernate.ddl-auto=none");
      shop.sql
          .queryForList(
              "select conname from pg_constraint where conrelid = 'customer'::regclass and contype = 'u'",
              String.class)
          .forEach(it -> shop.sql.execute("alter table customer drop constraint " + it));
    }
    assertThat(drill(file).exitingWith(0))
        .contains(isUnique ? "duplicates" : "has not been computed again");

    shop.act("reencrypt", "--latchkey.keyset=customers-index").exitingWith(0);

    assertThat(drill(file).exitingWith(0)).doesNotContain("Note: Keyset", "can still be used");
  }

  @Test
  void notesCompromisedKeysOnlyWhileDataUsesThem() throws IOException {
    Written file;
    try (ConfigurableApplicationContext instance = shop.start()) {
      register(instance);
      force(KeyAction.COMPROMISE, "customers", instance);
      file = shop.backUp(instance);
    }
    assertThat(drill(file).exitingWith(0))
        .containsPattern("Note: .*data may still use the compromised");

    shop.act("reencrypt", "--latchkey.keyset=customers").exitingWith(0);

    assertThat(drill(file).exitingWith(0)).contains("(compromised)").doesNotContain("Note: ");
  }

  private List<Object> state() throws IOException {
    try (Stream<Path> files = Files.walk(shop.home)) {
      return List.of(
          shop.dump("customer"),
          shop.dump("latchkey_keysets"),
          files.sorted().toList(),
          Set.of(new File(".").list()));
    }
  }

  @Test
  void failsForDamagedHiddenAndEmptyRows() throws IOException {
    Written file;
    try (ConfigurableApplicationContext instance = shop.start()) {
      Stream.generate(() -> instance).limit(9).forEach(ShopWithBackups::register);
      file = shop.backUp(instance);
    }
    shop.sql.update(
        "update customer set email = overlay(email placing 'AAAAAAAA' from 30) where id = 9");
    assertThat(drill(file).exitingWith(4))
        .contains("1 of the rows of customer.email cannot be decrypted")
        .doesNotContain("Checked: keyset customers ");
    shop.sql.execute(
        "alter table customer enable row level security, force row level security; create policy few on customer using (id < 3)");
    assertThat(drill(file).exitingWith(4)).contains("customer.email were not all counted");
    shop.sql.execute("alter table customer disable row level security; truncate customer");
    assertThat(drill(file).exitingWith(4)).contains("All encrypted columns are empty");
  }

  @Test
  @Tag("thorough")
  void readsAColumnThatTheApplicationEncrypts() throws Exception {
    shop.sql.execute("create table note (id bigint primary key, body bytea)");
    shop.sources.add(Notes.class);
    shop.configure("latchkey.keysets.notes.template=AES256_GCM");
    try (ConfigurableApplicationContext instance = shop.start()) {
      register(instance);
      Written older = shop.backUp(instance);
      assertThat(drill(older).exitingWith(0)).contains("Not checked: keyset notes");
      force(KeyAction.ROTATE, "notes", instance);
      force(KeyAction.ROTATE, "notes", instance);
      shop.sql.update(
          "insert into note values (1, ?)",
          (Object) instance.getBean("notesAead", Aead.class).encrypt(new byte[1], new byte[0]));
      Written newer = shop.backUp(instance);

      assertThat(drill(older).exitingWith(4)).contains("note.body cannot be used without key");
      assertThat(drill(newer).exitingWith(0)).contains("Checked: keyset notes");
      shop.sources.remove(Notes.class);
      assertThat(drill(newer).exitingWith(4)).containsPattern("count is incomplete.*note.body");
    }
  }

  static class Notes {
    @Bean
    Reencryption<Long> bodies(@RotatingKey("notes") Reencryptor keys, DataSource database) {
      return Reencryption.of(keys, JdbcColumn.of(database, "note", "id", Long.class, "body"));
    }
  }

  @Test
  @Tag("thorough")
  void listsKeysInAKmsAndSecretsOfOtherSourcesAsNotChecked() throws IOException {
    Files.writeString(shop.home.resolve("db"), ShopWithBackups.PASSWORD);
    Written file;
    try (BaoServer vault = BaoServer.start()) {
      vault.post("sys/mounts/transit", Map.of("type", "transit"));
      shop.properties
          .keySet()
          .removeAll(List.of("latchkey.sealed-file", "latchkey.master-key-file"));
      shop.configure(
          "latchkey.vault.uri=" + vault.uri(),
          "latchkey.vault.token=" + vault.rootToken(),
          "latchkey.kms.type=transit",
          "latchkey.keysets.tokens.private-keys=kms",
          "latchkey.directory.root=" + shop.home,
          "spring.datasource.password=${dir@db#}");
      file = deployAndBackUp();
    }

    assertThat(drill(file).exitingWith(0))
        .contains(
            "Checked: keyset customers has",
            "Not checked: keyset tokens has private keys that stay in the KMS.",
            "Not checked: secret dir@db comes from another source.")
        .doesNotContain("Note:");
  }

  @Test
  void readsTheRowsOfEachTenant() {
    Written older;
    Written newer;
    try (ConfigurableApplicationContext instance = shop.start()) {
      register(instance);
      older = shop.backUp(instance);
      force(KeyAction.COMPROMISE, "customers", instance);
      register(instance);
      newer = shop.backUp(instance);
    }
    shop.sql.execute(
        "alter table customer enable row level security, force row level security; create policy own on customer using (id::text = current_setting('app.tenant', true))");
    shop.sources.add(TwoTenants.class);

    assertThat(drill(newer).exitingWith(0)).contains("customers has the keys of all 2 values");
    assertThat(drill(older).exitingWith(4))
        .contains("1 of the rows of customer.email cannot be used without key");

    shop.sql.execute(
        "alter table customer disable row level security; delete from customer where id = 2; alter table customer enable row level security");
    assertThat(drill(older).exitingWith(0))
        .containsPattern("Not checked: the rows of customer.email .*2.*, because there are none")
        .doesNotContainPattern("1.*, because there are none");
  }

  @Test
  void namesABeanThatMayEncryptOtherDataWithACheckedKeyset() {
    Written file = deployAndBackUp();
    shop.sources.add(Contracts.class);

    assertThat(drill(file).exitingWith(0))
        .contains("Checked: keyset customers has")
        .containsPattern("Not checked: other data of keyset customers\\..*Contracts");
  }

  static class Contracts {
    @RotatingKey("customers")
    Aead keys;
  }

  static class TwoTenants {
    @Bean
    Tenants tenants() {
      return Tenants.perTransaction(
          () -> List.of("1", "2"),
          (tenant, connection) -> {
            try (PreparedStatement select =
                connection.prepareStatement("select set_config('app.tenant', ?, true)")) {
              select.setString(1, tenant);
              select.execute();
            }
          });
    }
  }

  @Test
  void failsForADumpFromBeforeTheEncryption() {
    Written file = deployAndBackUp();
    shop.sql.update("update customer set email = 'plain@example.org'");
    assertThat(drill(file).exitingWith(4))
        .as("with its blind index")
        .contains("no value that Latchkey has encrypted");

    shop.sql.update("update customer set email_index = null");
    assertThat(drill(file).exitingWith(4)).contains("no value that Latchkey has encrypted");
  }

  @Test
  void givesNoAdviceForProductionIfStartupFails() {
    Written file = deployAndBackUp();
    shop.sources.add(Advising.class);

    assertThat(shop.act("status").exitingWith(1)).contains("latchkey secret put");
    assertThat(drill(file).exitingWith(1))
        .contains("The login is outdated", "keep your other backup files")
        .doesNotContain("latchkey secret put");
  }

  static class Advising {
    Advising() {
      throw new LatchkeyException("The login is outdated", "Run `latchkey secret put`.");
    }
  }

  @Test
  void inventsNoKeysetAndNoSecret() {
    Written file = deployAndBackUp();

    Map.of(
            "--latchkey.keysets.jobs.template=AES256_GCM",
            "keyset jobs",
            "--a=${vault@secret/shop?generate=32#pepper}",
            "pepper",
            "--a=${vault@secret/shop#api-key}",
            "api-key",
            "--a=${vault@secret/shop?version=1#password}",
            "version=1",
            "--spring.config.import=latchkey:vault@secret/imported",
            "secret/imported")
        .forEach(
            (option, name) ->
                assertThat(drill(file, option).exitingWith(4))
                    .containsPattern("Problem: The file lacks .*" + name));
  }

  @Test
  @Tag("thorough")
  void saysHowToReplaceALeasedLogin() throws IOException {
    Written file = deployAndBackUp();
    shop.sources.add(LeasedLogin.class);
    shop.configure(
        "spring.datasource.password=",
        "spring.datasource.username=",
        "latchkey.secrets.db.reference=vault@database/creds/shop",
        "latchkey.datasource.secret=db");

    assertThat(drill(file).exitingWith(4))
        .contains("database/creds/shop", "latchkey.datasource.secret")
        .containsOnlyOnce("newer backup")
        .containsSubsequence(
            "--latchkey.datasource.secret=false", "SPRING_DATASOURCE_USERNAME", "newer backup");
    assertThat(
            drill(
                    file,
                    "--latchkey.datasource.secret=false",
                    "--spring.datasource.username=" + shop.user,
                    "--spring.datasource.password=" + ShopWithBackups.PASSWORD)
                .exitingWith(0))
        .contains("Not checked: secret vault@database/creds/shop");
  }

  @ImportAutoConfiguration({
    HikariSecretAutoConfiguration.class,
    SecretClientAutoConfiguration.class
  })
  static class LeasedLogin {}

  @Test
  void neitherUsesNorChecksTheKeysOfAnotherOwner() throws IOException {
    deployAndBackUp();
    shop.configure("spring.application.name=reports");
    for (String name : List.of("customers", "customers-index", "tokens")) {
      shop.configure(
          "latchkey.keysets.%s.owner=shop".formatted(name),
          "latchkey.keysets.%s.access=read".formatted(name));
    }
    Written file = deployAndBackUp();
    List<String> rows = shop.dump("customer");

    assertThat(drill(file, "--latchkey.keysets.tokens.access=public").exitingWith(0))
        .contains("Not checked: keyset customers and its columns")
        .doesNotContain("Checked:", "Note:");
    shop.sources.add(Seeding.class);
    assertThat(drill(file).exitingWith(1)).contains("cannot be used in a drill");
    assertThat(shop.dump("customer")).isEqualTo(rows);
  }

  static class Seeding {
    Seeding(ConfigurableApplicationContext context) {
      register(context);
    }
  }

  @Test
  void refusesProductionsDatabaseAnotherStoreAndWrongFiles() throws IOException {
    Written file = deployAndBackUp();
    shop.sources.add(Seeding.class);
    String backup = "--latchkey.backup-file=" + file.file();

    assertThat(shop.act("drill", backup, privateKey()).exitingWith(2))
        .contains("--spring.datasource.url=COPY", "SPRING_DATASOURCE_PASSWORD");
    assertThat(shop.act("drill", backup).exitingWith(2))
        .contains("requires --latchkey.private-key");
    assertThat(shop.act("status", backup).exitingWith(2)).contains("does not accept");
    assertThat(shop.act("drill", backup + ".absent", privateKey()).exitingWith(1))
        .contains("backup-file does not name");
    assertThat(shop.act("drill", backup, privateKey().replace("offline", "public")).exitingWith(1))
        .contains("is a public key");
    assertThat(drill(file, "--latchkey.keyset=customers").exitingWith(2))
        .contains("does not accept");
    assertThat(drill(file, "--latchkey.owner=clinic").exitingWith(1))
        .contains("belongs to the owner 'shop'");
    assertThat(
            ActionRun.of(
                    shop.application()
                        .addBootstrapRegistryInitializer(
                            it -> it.register(Backend.class, context -> new OwnStore().store())),
                    List.of("--latchkey.action=drill", backup, privateKey()))
                .exitingWith(1))
        .contains("its own Backend");
    shop.sources.add(OwnStore.class);
    assertThat(drill(file).exitingWith(1)).contains("Backend bean 'store'");
    shop.configure("spring.flyway.url=" + shop.url, "app.reports.jdbc-url=" + shop.url);
    assertThat(drill(file).exitingWith(2))
        .contains("sets app.reports.jdbc-url, spring.flyway.url,");
    assertThat(shop.dump("customer")).hasSize(1);
  }

  static class OwnStore {
    @Bean
    Backend store() {
      throw new AssertionError("The drill has opened the application's store");
    }
  }

  private String privateKey() {
    return "--latchkey.private-key=" + shop.home.resolve("offline.json");
  }

  private ActionRun drill(Written file, String... more) {
    ActionRun run =
        shop.act(
            "drill",
            Stream.concat(
                    Stream.of(
                        "--latchkey.backup-file=" + file.file(),
                        privateKey(),
                        "--spring.datasource.url=" + shop.url),
                    Stream.of(more))
                .toArray(String[]::new));

    assertThat(run.out())
        .doesNotContain("java -jar", "latchkey backup", ShopWithBackups.PASSWORD, "@example.org");
    return run;
  }
}
