package dev.latchkey.datajdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Formerly;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.annotation.Id;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.jdbc.core.mapping.JdbcMappingContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Aggregates that Spring Data does not know at startup, and columns that do not suit them. */
class EncryptedTablesTests {

  private final String url = "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID());
  private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""));

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withInitializer(
              context ->
                  AutoConfigurationPackages.register(
                      (GenericApplicationContext) context, "dev.latchkey.datajdbc.none"))
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  FieldCipherAutoConfiguration.class,
                  ReencryptionAutoConfiguration.class,
                  EncryptedAggregatesAutoConfiguration.class,
                  DataSourceAutoConfiguration.class,
                  DataSourceTransactionManagerAutoConfiguration.class,
                  JdbcTemplateAutoConfiguration.class,
                  DataJdbcRepositoriesAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory",
              "latchkey.rotation.recent-use=0s",
              "latchkey.keysets.customers.template=AES256_GCM",
              "spring.datasource.url=" + url,
              "spring.datasource.username=sa");

  record Memo(@Id Long id, @Encrypted("customers") String body) {}

  record Note(
      @Id Long id,
      @Encrypted(value = "customers", formerly = @Formerly(context = "memo.body")) String body) {}

  private static JdbcAggregateTemplate aggregates(ApplicationContext context) {
    return context.getBean(JdbcAggregateTemplate.class);
  }

  private static long reencrypt(Rotator keyset) {
    keyset.perform(KeyAction.REENCRYPT, null, false, "unknown");
    return Awaitility.await()
        .until(() -> keyset.status().reencryption(), job -> job != null && job.complete())
        .reencrypted();
  }

  private static Rotator keyset(ApplicationContext context) {
    return context.getBean(RotationService.class).find("customers").orElseThrow();
  }

  @Test
  void countsAnAggregateWithoutRepositoryAndTableAnnotation() {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    application.run(
        context -> {
          aggregates(context).insert(new Memo(1L, "text"));
          Rotator keyset = keyset(context);
          long old = keyset.status().metadata().active().id();
          keyset.perform(KeyAction.ROTATE, null, true, "unknown");

          assertThatException()
              .isThrownBy(() -> keyset.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown"))
              .withMessageContaining("are still encrypted with key " + old);
          assertThat(reencrypt(keyset)).isOne();
          keyset.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown");
          assertThat(aggregates(context).findById(1L, Memo.class).body()).isEqualTo("text");
        });
  }

  @Test
  void refusesAValueWhoseCiphertextDoesNotFit() {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    application.run(
        context -> {
          aggregates(context).insert(new Memo(1L, "x".repeat(156)));

          assertThatException()
              .isThrownBy(() -> aggregates(context).update(new Memo(1L, "x".repeat(157))))
              .withStackTraceContaining("Memo.body cannot be saved: its ciphertext has 259");
        });
  }

  @Test
  void readsAndMovesRowsOfAFormerContext() {
    jdbc.execute("create table memo (id bigint primary key, body varchar(255))");
    application.run(
        context -> {
          aggregates(context).insert(new Memo(1L, "text"));
          jdbc.execute("create table note as select * from memo");
          aggregates(context).insert(new Note(2L, "other"));

          assertThat(aggregates(context).findById(1L, Note.class).body()).isEqualTo("text");
          assertThat(reencrypt(keyset(context))).isOne();
          assertThat(aggregates(context).findById(1L, Note.class).body()).isEqualTo("text");
        });
  }

  @Test
  void failsStartupWhenAColumnCannotStoreCiphertexts() {
    jdbc.execute("create table memo (id bigint primary key, body int)");
    application
        .withUserConfiguration(KnownMemo.class)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasMessageContaining("cannot store the ciphertexts of Memo.body"));
  }

  /** As a repository does it. */
  static class KnownMemo {
    KnownMemo(JdbcMappingContext context) {
      context.getRequiredPersistentEntity(Memo.class);
    }
  }
}
