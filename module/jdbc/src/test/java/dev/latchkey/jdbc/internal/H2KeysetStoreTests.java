package dev.latchkey.jdbc.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.AdditionalAnswers.delegatesTo;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.ValueTooLargeException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.h2.message.DbException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

class H2KeysetStoreTests extends JdbcContracts {

  private static final KeysetStore STORE = Databases.store(Databases.h2());

  @Override
  KeysetStore store() {
    return STORE;
  }

  @Override
  DriverManagerDataSource dataSource() {
    return Databases.h2();
  }

  @Test
  void hasNoClockOfItsOwnInThisProcess() {
    assertThat(STORE.hasOwnClock()).isFalse();
  }

  @Test
  void waitsForTheHeaderWhenAnotherInstanceIsCreatingTheTable() {
    JdbcTemplate other = new JdbcTemplate(Databases.h2());
    other.execute("CREATE TABLE unfinished AS SELECT * FROM latchkey_keysets WHERE FALSE");
    AtomicInteger connections = new AtomicInteger();
    DataSource finishedLate =
        new DelegatingDataSource(Databases.h2()) {
          @Override
          public Connection getConnection() throws SQLException {
            if (connections.incrementAndGet() == 10) {
              other.execute("INSERT INTO unfinished VALUES ('latchkey', 0, NULL, NOW())");
            }
            return super.getConnection();
          }
        };

    KeysetStore store = new JdbcKeysetStore(Databases.database(finishedLate, "unfinished"));

    assertThat(store.load(new KeysetId("shop", "orders"))).isEmpty();
  }

  /** H2 fails so if another session adds the primary key while a query begins. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  void waitsWhenATableThatAnotherInstanceIsCreatingCannotBeReadYet(int failures) {
    Databases.database(Databases.h2(), "unreadable");
    AtomicInteger left = new AtomicInteger(failures);
    DataSource unreadableAtFirst =
        new DelegatingDataSource(Databases.h2()) {
          @Override
          public Connection getConnection() throws SQLException {
            Connection real = super.getConnection();
            Connection connection = mock(Connection.class, delegatesTo(real));
            doAnswer(
                    call -> {
                      if (left.getAndDecrement() > 0) {
                        throw DbException.toSQLException(new ConcurrentModificationException());
                      }
                      return real.prepareStatement(call.getArgument(0));
                    })
                .when(connection)
                .prepareStatement(anyString());
            return connection;
          }
        };

    KeysetStore store = new JdbcKeysetStore(Databases.database(unreadableAtFirst, "unreadable"));

    assertThat(store.load(new KeysetId("shop", "orders"))).isEmpty();
  }

  @Test
  void reportsATruncatedTableAlthoughItMayCreateOne() {
    new JdbcTemplate(Databases.h2())
        .execute("CREATE TABLE truncated AS SELECT * FROM latchkey_keysets WHERE FALSE");

    KeysetStore store = new JdbcKeysetStore(Databases.database(Databases.h2(), "truncated"));

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> store.load(new KeysetId("shop", "orders")))
        .withMessageContaining("lost its rows");
  }

  /** A pool only says that it has no connection. The cause says why. */
  @Test
  void showsThatTheDatabaseRejectsTheLoginOfAPool() {
    Databases.store(Databases.h2());
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setJdbcUrl(Databases.h2().getUrl());
      pool.setUsername("sa");
      pool.setPassword("canary");
      pool.setInitializationFailTimeout(-1);
      pool.setConnectionTimeout(1000);

      assertThatExceptionOfType(StoreUnavailableException.class)
          .isThrownBy(() -> Databases.database(pool, "latchkey_keysets"))
          .withMessageContaining("Wrong user name or password")
          .satisfies(failure -> assertThat(failure.getMessage()).doesNotContain("canary"));
    }
    // H2 delays the first correct login after wrong ones
    new JdbcTemplate(Databases.h2()).execute("SELECT 1");
  }

  @Test
  void doesNotShowThePasswordInAUrl() {
    DataSource withoutDriver =
        new DriverManagerDataSource("jdbc:unknown://db/shop?user=shop&password=canary");

    assertThatExceptionOfType(StoreUnavailableException.class)
        .isThrownBy(() -> Databases.database(withoutDriver, "latchkey_keysets"))
        .withMessageEndingWith(": No suitable driver found for jdbc:unknown:...")
        .withNoCause();
  }

  /** A server that disappears would otherwise delay a refresh for as long as the network allows. */
  @Test
  void asksTheDatabaseNothingWithoutATimeout() {
    List<String> unlimited = new ArrayList<>();
    DataSource watched =
        new DelegatingDataSource(Databases.h2()) {
          @Override
          public Connection getConnection() throws SQLException {
            return watched(super.getConnection(), unlimited);
          }
        };
    KeysetStore store = new JdbcKeysetStore(Databases.database(watched, "latchkey_keysets"));
    unlimited.clear();

    store.save(new KeysetId("shop", "limited"), "A", 0);
    store.load(new KeysetId("shop", "limited"));

    assertThat(unlimited).containsExactly("close", "close");
  }

  /** MySQL's driver sends a statement for each of these calls. */
  @Test
  void pollsWithoutACallPerKeyset() throws SQLException {
    STORE.save(new KeysetId("polled", "orders"), "A", 0);
    STORE.save(new KeysetId("polled", "tokens"), "A", 0);
    try (Connection real = Databases.h2().getConnection()) {
      Connection connection = mock(Connection.class, delegatesTo(real));
      KeysetStore store =
          new JdbcKeysetStore(
              Databases.database(
                  new SingleConnectionDataSource(connection, true), "latchkey_keysets"));

      assertThat(store.versions("polled").orElseThrow().newest()).hasSize(2);

      verify(connection).isReadOnly();
      verify(connection, never()).setAutoCommit(anyBoolean());
    }
  }

  private static Connection watched(Connection connection, List<String> unlimited) {
    AtomicInteger timeout = new AtomicInteger();
    return (Connection)
        Proxy.newProxyInstance(
            H2KeysetStoreTests.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("getNetworkTimeout")) {
                return timeout.get();
              }
              if (method.getName().equals("setNetworkTimeout")) {
                timeout.set((int) arguments[1]);
                return null;
              }
              if (timeout.get() == 0) {
                unlimited.add(method.getName());
              }
              return method.invoke(connection, arguments);
            });
  }

  @Test
  void distinguishesADocumentThatIsTooLargeForItsColumnFromAnOutage() {
    DriverManagerDataSource database =
        new DriverManagerDataSource("jdbc:h2:mem:narrow;DB_CLOSE_DELAY=-1", "sa", "");
    KeysetStore store = Databases.store(database);
    new JdbcTemplate(database)
        .execute("ALTER TABLE latchkey_keysets ALTER COLUMN document VARBINARY(10)");

    assertThatExceptionOfType(ValueTooLargeException.class)
        .isThrownBy(() -> store.save(new KeysetId("shop", "orders"), "A".repeat(11), 0))
        .withMessageContaining("H2");
  }

  @Test
  void opensKeysetsOfATableThatWasRenamed() {
    DriverManagerDataSource database =
        new DriverManagerDataSource("jdbc:h2:mem:renamed;DB_CLOSE_DELAY=-1", "sa", "");
    KeyEncryptionKeys keys = new MemoryKeyEncryptionKeys();
    KeysetId orders = new KeysetId("shop", "orders");
    new KeysetRepository(Databases.store(database), keys)
        .create(
            orders,
            KeysetEditor.create(orders, KeysetTemplate.of("AES256_GCM"), Duration.ZERO)
                .draft(false));

    new JdbcTemplate(database).execute("ALTER TABLE latchkey_keysets RENAME TO renamed");

    KeysetStore renamed = new JdbcKeysetStore(Databases.database(database, "renamed"));
    assertThat(new KeysetRepository(renamed, keys).load(orders, null)).isPresent();
  }
}
