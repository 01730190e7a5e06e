package dev.latchkey.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.crypto.tink.Aead;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.store.internal.disk.ProcessKind;
import dev.latchkey.test.internal.database.MySqlServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A server whose configuration changes after it has created its keys. */
class FirstKeysIntegrationTests {

  private static final byte[] TEXT = {1, 2, 3};

  private static final String LINE = "latchkey.store.create-keys-at=jdbc:first_keys/shop";

  private final KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();

  @Test
  void createsNoOtherKeysOnPostgres() {
    createsNoOtherKeys(new DriverManagerDataSource(PostgresServer.shared().url(), "postgres", ""));
  }

  @Test
  @Tag("mysql")
  void createsNoOtherKeysOnMySql() {
    createsNoOtherKeys(new DriverManagerDataSource(MySqlServer.shared().url(), "root", ""));
  }

  private void createsNoOtherKeys(DataSource database) {
    ApplicationContextRunner server = server(database);
    AtomicReference<byte[]> ciphertext = new AtomicReference<>();
    assertRefused(server, "is not set");
    server
        .withPropertyValues(LINE)
        .run(it -> ciphertext.set(it.getBean(Aead.class).encrypt(TEXT, TEXT)));

    for (String change :
        List.of(
            "latchkey.owner=shop-prod",
            "spring.application.name=shop-api",
            "latchkey.store.jdbc.table=other_first_keys")) {
      assertRefused(server.withPropertyValues(LINE, change), "names another place");
    }
    assertRefused(
        server.withPropertyValues(
            "latchkey.store.create-keys-at=vault:secret/latchkey/web", "latchkey.owner=web"),
        "names another place");

    assertThat(new JdbcTemplate(database).queryForList("select name from first_keys", String.class))
        .allMatch(it -> it.equals("latchkey") || it.startsWith("shop/orders"));
    server
        .withPropertyValues("latchkey.keysets.added.template=ED25519")
        .run(
            it ->
                assertThat(it.getBean(Aead.class).decrypt(ciphertext.get(), TEXT)).isEqualTo(TEXT));
  }

  private ApplicationContextRunner server(DataSource database) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class,
                RotatingKeyAutoConfiguration.class,
                JdbcStoreAutoConfiguration.class))
        .withInitializer(it -> ProcessKind.SERVER.assumeIn(it.getEnvironment()))
        .withBean(DataSource.class, () -> database)
        .withBean(KeyEncryptionKeys.class, () -> kms)
        .withPropertyValues(
            "spring.application.name=shop",
            "latchkey.store.type=jdbc",
            "latchkey.store.jdbc.table=first_keys",
            "latchkey.store.jdbc.initialize-schema=always",
            "latchkey.kms.type=bean",
            "latchkey.keysets.orders.template=AES256_GCM");
  }

  private static void assertRefused(ApplicationContextRunner server, String reason) {
    server.run(it -> assertThat(it).getFailure().rootCause().hasMessageContaining(reason));
  }
}
