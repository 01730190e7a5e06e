package dev.latchkey.datajdbc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.fields.FieldCiphers;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import java.util.UUID;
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
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** An aggregate in {@link Plaintext#WRITE}. */
class WritingPlaintextTests {

  private final String url = "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID());
  private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url, "sa", ""));

  record Letter(
      @Id Long id, @Encrypted(value = "customers", plaintext = Plaintext.WRITE) String body) {}

  @Test
  void writesPlaintextAndReadsBothForms() {
    jdbc.execute("create table letter (id bigint primary key, body varchar(255))");
    new ApplicationContextRunner()
        .withInitializer(
            context ->
                AutoConfigurationPackages.register(
                    (GenericApplicationContext) context, "dev.latchkey.datajdbc.none"))
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class,
                FieldCipherAutoConfiguration.class,
                EncryptedAggregatesAutoConfiguration.class,
                DataSourceAutoConfiguration.class,
                DataSourceTransactionManagerAutoConfiguration.class,
                JdbcTemplateAutoConfiguration.class,
                DataJdbcRepositoriesAutoConfiguration.class))
        .withPropertyValues(
            "latchkey.store.type=memory",
            "latchkey.keysets.customers.template=AES256_GCM",
            "spring.datasource.url=" + url,
            "spring.datasource.username=sa")
        .run(
            context -> {
              JdbcAggregateTemplate aggregates = context.getBean(JdbcAggregateTemplate.class);
              Letter longest = new Letter(1L, "é".repeat(255));
              aggregates.insert(longest);
              jdbc.update(
                  "insert into letter values (2, ?)",
                  context
                      .getBean(FieldCiphers.class)
                      .of("customers")
                      .column("letter", "body", String.class)
                      .toText("earlier"));

              assertThat(aggregates.findAll(Letter.class))
                  .containsExactlyInAnyOrder(longest, new Letter(2L, "earlier"));
              assertThat(jdbc.queryForObject("select body from letter where id = 1", String.class))
                  .isEqualTo(longest.body());
            });
  }
}
