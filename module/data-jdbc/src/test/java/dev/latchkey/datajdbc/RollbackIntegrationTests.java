package dev.latchkey.datajdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import dev.latchkey.test.internal.database.MySqlServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.time.Clock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.data.annotation.Id;
import org.springframework.data.annotation.ReadOnlyProperty;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.data.relational.RelationalManagedTypes;
import org.springframework.data.relational.core.mapping.Embedded;
import org.springframework.data.relational.core.mapping.Table;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A release whose aggregate lacks the annotation of an encrypted column. */
class RollbackIntegrationTests {

  private final KeysetStore store = new MemoryKeysetStore(Clock.systemUTC());
  private final KeyEncryptionKeys kms = new MemoryKeyEncryptionKeys();

  interface Current {
    record RollbackCard(@Id Long id, @Encrypted("customers") String pan) {}
  }

  interface Earlier {
    record RollbackCard(@Id Long id, @Embedded.Nullable Details details) {}
  }

  record Details(String pan) {}

  interface Exporter {
    record RollbackCard(@Id Long id, @ReadOnlyProperty String pan) {}
  }

  @Table("#{T(java.util.Optional).empty().orElseThrow()}")
  record NamedByRequest(@Id Long id, String text) {}

  @Test
  void startsWithAnAggregateWhoseTableOnlyARequestKnows() {
    release(NamedByRequest.class, PostgresServer.shared().url() + "?user=postgres")
        .run(it -> assertThat(it).hasNotFailed());
  }

  @Test
  void startsOnlyWhileNoRowIsEncrypted() {
    rollBack(PostgresServer.shared().url() + "?user=postgres");
  }

  @Tag("mysql")
  @Test
  void startsOnlyWhileNoRowOfMySqlIsEncrypted() {
    rollBack(MySqlServer.shared().url() + "?user=root");
  }

  private void rollBack(String url) {
    JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
    jdbc.execute("create table rollback_card (id bigint primary key, pan text)");
    release(Current.RollbackCard.class, url)
        .run(
            it ->
                it.getBean(JdbcAggregateTemplate.class)
                    .insert(new Current.RollbackCard(1L, "4111")));

    release(Earlier.RollbackCard.class, url)
        .run(
            it ->
                assertThat(it).getFailure().hasMessageContaining("Details.pan has no @Encrypted"));
    release(Exporter.RollbackCard.class, url)
        .run(
            it ->
                assertThat(
                        it.getBean(JdbcAggregateTemplate.class)
                            .findById(1L, Exporter.RollbackCard.class)
                            .pan())
                    .startsWith("lk:"));

    jdbc.update("update rollback_card set pan = '4111'");
    release(Earlier.RollbackCard.class, url)
        .run(
            it ->
                assertThat(
                        it.getBean(JdbcAggregateTemplate.class).findAll(Earlier.RollbackCard.class))
                    .containsExactly(new Earlier.RollbackCard(1L, new Details("4111"))));
  }

  private ApplicationContextRunner release(Class<?> aggregate, String url) {
    return new ApplicationContextRunner()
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
        .withBean(RelationalManagedTypes.class, () -> RelationalManagedTypes.from(aggregate))
        .withBean(KeysetStore.class, () -> store)
        .withBean(KeyEncryptionKeys.class, () -> kms)
        .withPropertyValues(
            "latchkey.owner=shop",
            "latchkey.store.type=bean",
            "latchkey.kms.type=bean",
            "latchkey.keysets.customers.template=AES256_GCM",
            "spring.datasource.hikari.minimum-idle=1",
            "spring.datasource.url=" + url);
  }
}
