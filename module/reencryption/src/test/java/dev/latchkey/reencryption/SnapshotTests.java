package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.crypto.tink.Aead;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.time.Clock;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A column of a {@link Reencryption} bean, whose snapshot in staging shares its keyset. */
class SnapshotTests {

  private static final byte[] NO_DATA = {};

  private final KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());
  private final KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();

  @Test
  void movesItsOwnRowsWithoutARequestWhenTheSnapshotHasTakenTheRun() {
    JdbcTemplate original = database();
    JdbcTemplate snapshot = database();
    on(original)
        .withPropertyValues("latchkey.keysets.orders.reencrypt=after-rotation")
        .run(
            production -> {
              byte[] name = production.getBean("ordersAead", Aead.class).encrypt(NO_DATA, NO_DATA);
              List.of(original, snapshot)
                  .forEach(it -> it.update("insert into person values (1, ?)", name));
              step(production);

              on(snapshot)
                  .run(
                      staging -> {
                        keyset(staging).perform(KeyAction.ROTATE, null, true, "alice");
                        keyset(staging).perform(KeyAction.REENCRYPT, null, false, "alice");
                        await().until(() -> keyset(staging).status().reencryption().complete());
                      });
              keyset(production).refresh();

              await()
                  .untilAsserted(
                      () -> {
                        step(production);
                        assertThat(original.queryForObject("select name from person", byte[].class))
                            .isNotEqualTo(name);
                      });
            });
  }

  private static void step(ApplicationContext application) {
    ((Followed) keyset(application).data().attendedRun().orElseThrow()).step();
  }

  private static KeysetOwner keyset(ApplicationContext application) {
    return (KeysetOwner) application.getBean(RotationService.class).find("orders").orElseThrow();
  }

  private static JdbcTemplate database() {
    JdbcTemplate jdbc =
        new JdbcTemplate(
            new DriverManagerDataSource(
                "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID())));
    jdbc.execute("create table person (id bigint primary key, name varbinary(200))");
    return jdbc;
  }

  private ApplicationContextRunner on(JdbcTemplate database) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class,
                RotatingKeyAutoConfiguration.class,
                ReencryptionAutoConfiguration.class))
        .withUserConfiguration(Names.class)
        .withPropertyValues(
            "spring.application.name=shop",
            "latchkey.owner=shop",
            "latchkey.store.type=bean",
            "latchkey.kms.type=bean",
            "latchkey.keysets.orders.template=AES256_GCM")
        .withBean(KeysetStore.class, () -> store)
        .withBean(KeyEncryptionKeys.class, () -> kms)
        .withBean(JdbcTemplate.class, () -> database);
  }

  @Configuration(proxyBeanMethods = false)
  static class Names {

    @Bean
    Reencryption<Long> names(@RotatingKey("orders") Reencryptor orders, JdbcTemplate jdbc) {
      return Reencryption.of(
          orders, JdbcColumn.of(jdbc.getDataSource(), "person", "id", Long.class, "name"));
    }
  }
}
