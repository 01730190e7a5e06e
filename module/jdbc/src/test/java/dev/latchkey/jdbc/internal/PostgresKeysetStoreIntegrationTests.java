package dev.latchkey.jdbc.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import java.time.Instant;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@ExtendWith(OutputCaptureExtension.class)
class PostgresKeysetStoreIntegrationTests extends JdbcContracts {

  private static final KeysetStore STORE = Databases.store(Databases.postgres());

  @Override
  KeysetStore store() {
    return STORE;
  }

  @Override
  DriverManagerDataSource dataSource() {
    return Databases.postgres();
  }

  @Test
  void createsNoTableUnlessTheDatabaseIsEmbedded() {
    Database database = new Database(null, "by_default", DatabaseInitializationMode.EMBEDDED);
    database.open(dataSource(), null);

    assertThatThrownBy(() -> new JdbcKeysetStore(database).load(new KeysetId("shop", "orders")))
        .hasMessage("Table by_default does not exist in PostgreSQL");
  }

  /** New keysets do not decrypt what those of a dropped table encrypted. */
  @Test
  void warnsWhenItCreatesTheTable(CapturedOutput output) {
    Databases.database(dataSource(), "dropped");
    Databases.database(dataSource(), "dropped");
    assertThat(output).containsOnlyOnce("Created table dropped in PostgreSQL");

    new JdbcTemplate(dataSource()).execute("DROP TABLE dropped");
    Databases.database(dataSource(), "dropped");

    assertThat(output.toString().split("Created table dropped in PostgreSQL")).hasSize(3);
  }

  /** Another instance may write while a read runs, which then does not see it. */
  @Test
  void saysWhenAReadBeganAndNotWhenItEnded() {
    KeysetId keyset = new KeysetId("shop", "slow");
    JdbcTemplate sql = new JdbcTemplate(dataSource());
    new JdbcKeysetStore(Databases.database(dataSource(), "fast")).save(keyset, "text", 0);
    sql.execute("CREATE VIEW slow AS SELECT * FROM fast WHERE pg_sleep(0.1) IS NOT NULL");

    StoredDocument read =
        new JdbcKeysetStore(Databases.database(dataSource(), "slow")).load(keyset).orElseThrow();

    Instant ended =
        sql.queryForObject("SELECT clock_timestamp()", OffsetDateTime.class).toInstant();
    assertThat(read.readAt()).isBefore(ended.minusMillis(100));
  }
}
