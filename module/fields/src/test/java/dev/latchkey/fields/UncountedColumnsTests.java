package dev.latchkey.fields;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.reencryption.Ciphertexts;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import java.util.Collections;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

class UncountedColumnsTests {

  private final ApplicationContextRunner application =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  RotatingKeyAutoConfiguration.class,
                  FieldCipherAutoConfiguration.class,
                  ReencryptionAutoConfiguration.class))
          .withUserConfiguration(Ibans.class)
          .withPropertyValues(
              "latchkey.store.type=memory", "latchkey.keysets.customers.template=AES256_GCM");

  static class Ibans {

    @Bean
    DataSource database() {
      DataSource database =
          new EmbeddedDatabaseBuilder()
              .setType(EmbeddedDatabaseType.H2)
              .generateUniqueName(true)
              .build();
      new JdbcTemplate(database)
          .execute(
              "create table customer (id bigint, iban varchar, email varchar);"
                  + " create table document (id bigint, body varbinary)");
      return database;
    }

    @Bean
    Reencryption<Long> ibans(FieldCiphers ciphers, DataSource database) {
      return ciphers
          .of("customers")
          .column("customer", "iban", String.class)
          .reencryptText(JdbcColumn.of(database, "customer", "id", Long.class, "iban"));
    }
  }

  /** Encrypts a value for a column, and returns the state of its key after it is scheduled. */
  private static KeyState endKeyOf(String column, ApplicationContext context) {
    FieldCipher cipher = context.getBean(FieldCiphers.class).of("customers");
    assertThat(cipher.column("CUSTOMER", column, String.class).toText("text")).startsWith("lk:");
    Rotator keyset = context.getBean(RotationService.class).find("customers").orElseThrow();
    long old = keyset.status().metadata().active().id();
    keyset.perform(KeyAction.ROTATE, null, true, "unknown");
    keyset.perform(KeyAction.SCHEDULE_DESTROY, old, false, "unknown");
    return keyset.status().metadata().find(old).orElseThrow().state();
  }

  @Test
  void keepsAKeyWhileNothingCountsAColumn() {
    application.run(
        context ->
            assertThatExceptionOfType(RotationRefusedException.class)
                .isThrownBy(() -> endKeyOf("email", context))
                .withMessageContaining("No bean counts the encrypted rows of customer.email"));
  }

  @Test
  void endsAKeyWhenEveryColumnIsCounted() {
    application.run(
        context -> assertThat(endKeyOf("iban", context)).isEqualTo(KeyState.DESTROY_SCHEDULED));
  }

  @Test
  void keepsAKeyWhenTheApplicationCountsOnlyAnotherKeyset() {
    KeyReferences ofOrders =
        new KeyReferences() {
          @Override
          public long count(KeysetId keyset, long keyId) {
            return 0;
          }

          @Override
          public boolean covers(KeysetId keyset) {
            return keyset.name().equals("orders");
          }
        };

    application
        .withPropertyValues("latchkey.keysets.orders.template=AES256_GCM")
        .withBean(KeyReferences.class, () -> ofOrders)
        .run(
            context ->
                assertThatExceptionOfType(RotationRefusedException.class)
                    .isThrownBy(() -> endKeyOf("email", context))
                    .withMessageContaining("No bean counts the encrypted rows of customer.email"));
  }

  static class Documents {

    @Bean
    Reencryption<Long> documents(@RotatingKey("customers") Reencryptor keys, DataSource database) {
      return Reencryption.of(keys, JdbcColumn.of(database, "document", "id", Long.class, "body"));
    }
  }

  @Test
  void keepsAKeyWhenABeanCountsOnlyAnotherColumn() {
    application
        .withUserConfiguration(Documents.class)
        .run(
            context ->
                assertThatExceptionOfType(RotationRefusedException.class)
                    .isThrownBy(() -> endKeyOf("email", context))
                    .withMessageContaining("No bean counts the encrypted rows of customer.email"));
  }

  static class Emails {

    @Bean
    Reencryption<Long> emails(@RotatingKey("customers") Reencryptor keys, DataSource database) {
      return Reencryption.of(
          keys,
          JdbcColumn.of(database, "public.customer", "id", Long.class, "\"EMAIL\"")
              .asMarkedText("lk:"));
    }
  }

  @Test
  void endsAKeyWhenABeanWithoutTheCipherCountsTheColumn() {
    application
        .withUserConfiguration(Documents.class, Emails.class)
        .run(
            context ->
                assertThat(endKeyOf("email", context)).isEqualTo(KeyState.DESTROY_SCHEDULED));
  }

  static class Renamed {

    @Bean
    Reencryption<Long> emails(FieldCiphers ciphers, DataSource database) {
      return ciphers
          .of("customers")
          .column("customer", "mail", String.class)
          .reencryptText(JdbcColumn.of(database, "customer", "id", Long.class, "email"));
    }
  }

  @Test
  void endsAKeyWhenTheCountedColumnHasBeenRenamed() {
    application
        .withUserConfiguration(Renamed.class)
        .run(
            context -> assertThat(endKeyOf("mail", context)).isEqualTo(KeyState.DESTROY_SCHEDULED));
  }

  @Test
  void keepsAKeyWhenTheReencryptionOfAColumnIsNotABean() {
    application.run(
        context -> {
          new Renamed()
              .emails(context.getBean(FieldCiphers.class), context.getBean(DataSource.class))
              .run();

          assertThatExceptionOfType(RotationRefusedException.class)
              .isThrownBy(() -> endKeyOf("mail", context))
              .withMessageContaining("No bean counts the encrypted rows of customer.mail");
        });
  }

  static class Files {

    @Bean
    Reencryption<Long> files(@RotatingKey("customers") Reencryptor keys) {
      return Reencryption.of(
          keys,
          Ciphertexts.of(
              "files",
              after -> Collections.<Long>emptyIterator(),
              id -> null,
              (id, before, after) -> true));
    }
  }

  @Test
  void trustsCiphertextsThatTheApplicationReadsItself() {
    application
        .withUserConfiguration(Files.class)
        .run(
            context ->
                assertThat(endKeyOf("email", context)).isEqualTo(KeyState.DESTROY_SCHEDULED));
  }

  @Test
  void trustsAnApplicationThatCountsByItself() {
    application
        .withBean(KeyReferences.class, () -> (keyset, key) -> 0)
        .run(
            context ->
                assertThat(endKeyOf("email", context)).isEqualTo(KeyState.DESTROY_SCHEDULED));
  }
}
