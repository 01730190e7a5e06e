package dev.latchkey.fields.internal.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.FieldCipherAutoConfiguration;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionAutoConfiguration;
import java.util.Base64;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;

/** An application without entities declares both columns of an index as beans. */
class UnmappedNextColumnTests {

  static class Indexes {

    @Bean
    DataSource database() {
      DataSource database =
          new EmbeddedDatabaseBuilder()
              .setType(EmbeddedDatabaseType.H2)
              .generateUniqueName(true)
              .build();
      new JdbcTemplate(database)
          .execute(
              "create table customer (id bigint primary key, email varchar, i varbinary(21) unique, n varbinary(21))");
      return database;
    }

    @Bean
    Reencryption<Long> first(BlindIndexes indexes, DataSource database) {
      return indexes
          .of("index")
          .reindex(column("i", database), row -> row.getString("email"), "email");
    }

    @Bean
    Reencryption<Long> next(BlindIndexes indexes, DataSource database) {
      return indexes
          .of("index")
          .reindexNext(column("n", database), "i", row -> row.getString("email"), "email");
    }

    JdbcColumn<Long> column(String name, DataSource database) {
      return JdbcColumn.of(database, "customer", "id", Long.class, name).computedFrom("email");
    }
  }

  @Test
  void asksForTheTwinUntilItsStatementHasRun() {
    with(Indexes.class)
        .run(
            context -> {
              TableProblems tables = context.getBean(TableProblems.class);
              tables.inspect();
              assertThat(tables.problems())
                  .singleElement()
                  .extracting(Problem::text)
                  .asString()
                  .contains("has no valid twin on n");

              tables
                  .problems()
                  .get(0)
                  .remedy()
                  .commands()
                  .forEach(new JdbcTemplate(context.getBean(DataSource.class))::execute);
              tables.inspect();
              assertThat(tables.problems()).isEmpty();
            });
  }

  static class TextIndexes extends Indexes {

    @Override
    JdbcColumn<Long> column(String name, DataSource database) {
      new JdbcTemplate(database)
          .execute("alter table customer alter %s varchar(28)".formatted(name));
      return super.column(name, database)
          .asText(Base64.getDecoder()::decode, Base64.getEncoder()::encodeToString);
    }
  }

  @Test
  void asksForBinaryColumnsWhenTheIndexesAreStoredAsText() {
    with(TextIndexes.class)
        .run(
            context ->
                assertThat(
                        context
                            .getBean(RotationService.class)
                            .owned("index")
                            .orElseThrow()
                            .perform(KeyAction.ROTATE, null, false, "alice"))
                    .get()
                    .asString()
                    .contains("held back", "stored as text", "binary columns"));
  }

  private static ApplicationContextRunner with(Class<?> indexes) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                KeysetAutoConfiguration.class,
                RotatingKeyAutoConfiguration.class,
                FieldCipherAutoConfiguration.class,
                ReencryptionAutoConfiguration.class))
        .withUserConfiguration(indexes)
        .withPropertyValues(
            "latchkey.store.type=memory", "latchkey.keysets.index.template=HMAC_SHA256_PRF");
  }
}
