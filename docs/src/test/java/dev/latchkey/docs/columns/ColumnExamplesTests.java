package dev.latchkey.docs.columns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The examples of the page, which does without entities. */
class ColumnExamplesTests {

  private static final UUID ALICE = UUID.randomUUID();
  private static final UUID BOB = UUID.randomUUID();

  private final ApplicationContextRunner runner =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  RotatingKeyAutoConfiguration.class,
                  FieldCipherAutoConfiguration.class,
                  ReencryptionAutoConfiguration.class,
                  DataSourceAutoConfiguration.class,
                  JdbcTemplateAutoConfiguration.class,
                  JdbcClientAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.keysets.customers.template=AES256_GCM",
              "spring.datasource.generate-unique-name=true");

  @Test
  void encryptsWithJdbc() {
    runner
        .withBean(JdbcCustomers.class)
        .run(
            context -> {
              JdbcCustomers customers = context.getBean(JdbcCustomers.class);
              JdbcClient jdbc = createTable(context.getBean(JdbcClient.class));
              customers.save(ALICE, "iban-canary");
              customers.save(BOB, "other");

              assertThat(stored(jdbc)).startsWith("lk:").doesNotContain("canary");
              assertThat(customers.iban(ALICE)).contains("iban-canary");
              assertThat(customers.iban(UUID.randomUUID())).isEmpty();

              jdbc.sql("update customer set iban = ? where id = ?")
                  .params(stored(jdbc), BOB)
                  .update();
              assertThatExceptionOfType(IllegalStateException.class)
                  .isThrownBy(() -> customers.iban(BOB));
            });
  }

  @Test
  void keepsKeysInUseUntilTheColumnIsReencrypted() {
    runner
        .withBean(JdbcCustomers.class)
        .withUserConfiguration(CustomerKeys.class)
        .run(
            context -> {
              createTable(context.getBean(JdbcClient.class));
              JdbcCustomers customers = context.getBean(JdbcCustomers.class);
              customers.save(ALICE, "iban");
              Rotator keyset =
                  context.getBean(RotationService.class).find("customers").orElseThrow();
              long old = keyset.status().metadata().active().id();
              keyset.perform(KeyAction.ROTATE, null, true, "unknown");

              assertThatExceptionOfType(RotationRefusedException.class)
                  .isThrownBy(
                      () -> keyset.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown"));

              context.getBean(Reencryption.class).run();
              keyset.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown");
              assertThat(customers.iban(ALICE)).contains("iban");
            });
  }

  @ParameterizedTest
  @ValueSource(strings = {"JdbcCustomers", "CustomerKeys"})
  void pageShowsTheTestedCode(String name) throws Exception {
    String source =
        Files.readString(
            Path.of("src/test/java/dev/latchkey/docs/columns/%s.java".formatted(name)));
    assertThat(Files.readString(Path.of("fields/without-jpa.md")))
        .contains(source.substring(source.indexOf("\n@") + 1));
  }

  private static JdbcClient createTable(JdbcClient jdbc) {
    jdbc.sql("create table customer (id uuid primary key, iban varchar(255))").update();
    return jdbc;
  }

  private static String stored(JdbcClient jdbc) {
    return jdbc.sql("select iban from customer where id = ?")
        .param(ALICE)
        .query(String.class)
        .single();
  }
}
