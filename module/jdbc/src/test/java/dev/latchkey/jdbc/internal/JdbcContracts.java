package dev.latchkey.jdbc.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.within;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.test.KeysetErasureContract;
import dev.latchkey.test.KeysetStoreContract;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** What every database must do. */
abstract class JdbcContracts {

  abstract KeysetStore store();

  abstract DriverManagerDataSource dataSource();

  /** Whether a connection keeps its session from one transaction to the next. */
  boolean hasSessions() {
    return true;
  }

  @Test
  void showsTheSameTimeInEveryTimeZone() {
    KeysetId keyset = new KeysetId("shop", "zones-" + System.nanoTime());
    StoredDocument saved = store().save(keyset, "first", 0);
    TimeZone zone = TimeZone.getDefault();
    try {
      TimeZone.setDefault(TimeZone.getTimeZone("America/New_York"));
      StoredDocument loaded = store().load(keyset).orElseThrow();

      assertThat(loaded.createdAt())
          .isEqualTo(saved.createdAt())
          .isCloseTo(Instant.now(), within(1, ChronoUnit.MINUTES));
      assertThat(loaded.provedAt()).isBetween(saved.createdAt(), saved.createdAt().plusSeconds(60));
    } finally {
      TimeZone.setDefault(zone);
    }
  }

  @Test
  void leavesTheTransactionOnASharedConnectionAlone() throws SQLException {
    KeysetId keyset = new KeysetId("shared" + System.nanoTime(), "orders");
    store().save(keyset, "first", 0);
    try (Connection connection = dataSource().getConnection();
        Statement application = connection.createStatement()) {
      KeysetStore shared =
          new JdbcKeysetStore(
              Databases.database(
                  new SingleConnectionDataSource(connection, true), "latchkey_keysets"));
      application.execute("create table %s (id int)".formatted(keyset.owner()));
      connection.setAutoCommit(false);
      application.execute("insert into %s values (1)".formatted(keyset.owner()));

      assertThat(shared.load(keyset)).get().returns(1L, StoredDocument::generation);
      assertThat(shared.versions(keyset.owner()).orElseThrow().newest()).hasSize(1);
      assertThatThrownBy(() -> shared.save(keyset, "second", 1))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageContaining("shares one connection");

      assertThat(application.executeQuery("select id from " + keyset.owner()).next()).isTrue();
      connection.rollback();
      connection.setAutoCommit(true);
      assertThat(application.executeQuery("select id from " + keyset.owner()).next()).isFalse();
      assertThat(shared.save(keyset, "second", 1).generation()).isEqualTo(2);
      application.execute("drop table " + keyset.owner());
    }
  }

  /** The snapshot of a transaction that is already open would be old. */
  @Test
  void seesTheNewestRowWhateverThePoolSetAndRestoresThat() throws SQLException {
    KeysetId keyset = new KeysetId("shop", "settings-" + System.nanoTime());
    store().save(keyset, "first", 0);
    try (Connection connection = dataSource().getConnection()) {
      if (hasSessions()) {
        connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      }
      int isolation = connection.getTransactionIsolation();
      assertThat(isolation).isGreaterThanOrEqualTo(Connection.TRANSACTION_REPEATABLE_READ);
      connection.setAutoCommit(false);
      KeysetStore pooled =
          new JdbcKeysetStore(
              Databases.database(
                  new SingleConnectionDataSource(connection, true), "latchkey_keysets"));
      assertThat(pooled.load(keyset)).get().returns(1L, StoredDocument::generation);
      store().save(keyset, "second", 1);

      assertThat(pooled.load(keyset)).get().returns(2L, StoredDocument::generation);
      pooled.save(keyset, "third", 2);

      assertThat(connection.getAutoCommit()).isFalse();
      assertThat(connection.getTransactionIsolation()).isEqualTo(isolation);
      try (Statement statement = connection.createStatement()) {
        assertThat(statement.getQueryTimeout()).isZero();
      }
    }
  }

  @Test
  void reportsAConflictToEachLoserWhenConnectionsAreSerializable() {
    DataSource serializable =
        new DelegatingDataSource(dataSource()) {
          @Override
          public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            if (hasSessions()) {
              connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
            }
            return connection;
          }
        };
    KeysetStore racing = new JdbcKeysetStore(Databases.database(serializable, "latchkey_keysets"));
    KeysetId keyset = new KeysetId("shop", "serializable-" + System.nanoTime());
    for (int round = 0; round < 4; round++) {
      long generation = round;
      List<CompletableFuture<Optional<Throwable>>> writers =
          Stream.generate(
                  () ->
                      CompletableFuture.supplyAsync(
                          () ->
                              Optional.ofNullable(
                                  catchThrowable(() -> racing.save(keyset, "text", generation))),
                          task -> new Thread(task).start()))
              .limit(4)
              .toList();

      assertThat(writers.stream().flatMap(each -> each.join().stream()))
          .hasSize(3)
          .hasOnlyElementsOfType(WriteConflictException.class);
    }
  }

  @Test
  void namesTheSchemaThatIsMissing() {
    assertThatThrownBy(() -> Databases.database(dataSource(), "absent.keysets"))
        .hasMessageStartingWith("The schema of table absent.keysets does not exist in ")
        .isInstanceOfSatisfying(
            LatchkeyException.class,
            ex -> assertThat(ex.action()).endsWith("CREATE SCHEMA absent;"));
  }

  @Test
  void instancesThatStartTogetherCreateOneTable() {
    for (int round = 0; round < 5; round++) {
      String table = "together_" + System.nanoTime();
      List<CompletableFuture<Optional<StoredDocument>>> instances =
          Stream.generate(
                  () ->
                      CompletableFuture.supplyAsync(
                          () ->
                              new JdbcKeysetStore(Databases.database(dataSource(), table))
                                  .load(new KeysetId("shop", "orders")),
                          task -> new Thread(task).start()))
              .limit(8)
              .toList();

      assertThat(instances).allSatisfy(each -> assertThat(each.join()).isEmpty());
    }
  }

  @Test
  void givesUpAWriteThatWaitsForALock() throws SQLException {
    KeysetId keyset = new KeysetId("shop", "locked-" + System.nanoTime());
    store().save(keyset, "first", 0);
    Database impatient =
        new Database(null, "latchkey_keysets", DatabaseInitializationMode.NEVER, 1);
    impatient.open(dataSource(), null);
    try (Connection other = dataSource().getConnection();
        Statement lock = other.createStatement()) {
      other.setAutoCommit(false);
      lock.execute(
          "UPDATE latchkey_keysets SET generation = 1 WHERE name = '%s'".formatted(keyset));

      assertThatThrownBy(() -> new JdbcKeysetStore(impatient).save(keyset, "canary", 1))
          .isInstanceOf(StoreUnavailableException.class)
          .hasMessageContaining("SQL state")
          .hasMessageNotContaining("canary")
          .hasNoCause();
      other.rollback();
    }
    assertThat(store().load(keyset))
        .as("not written later either")
        .get()
        .returns(1L, StoredDocument::generation);
  }

  @Test
  void readsNoDocumentThatCouldFillTheMemory() {
    KeysetId keyset = new KeysetId("shop", "huge-" + System.nanoTime());
    store().save(keyset, "A".repeat(8 * 1024 * 1024 + 1), 0);

    assertThatThrownBy(() -> store().load(keyset))
        .isInstanceOf(LatchkeyException.class)
        .hasMessageContaining("%s is larger than 8 MB", store().location(keyset));
  }

  @Nested
  class StoreTests extends KeysetStoreContract {

    @Override
    protected KeysetStore store() {
      return JdbcContracts.this.store();
    }

    @Override
    protected boolean showsVersions() {
      return true;
    }
  }

  @Nested
  class ErasureTests extends KeysetErasureContract {

    private final KeyEncryptionKeys keys = new MemoryKeyEncryptionKeys();

    @Override
    protected KeysetStore store() {
      return JdbcContracts.this.store();
    }

    @Override
    protected KeyEncryptionKeys keyEncryptionKeys() {
      return keys;
    }
  }
}
