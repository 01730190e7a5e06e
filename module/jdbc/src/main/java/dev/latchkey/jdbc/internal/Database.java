package dev.latchkey.jdbc.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.DaemonThreads;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.jdbc.EmbeddedDatabaseConnection;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.jdbc.datasource.init.ScriptException;
import org.springframework.jdbc.datasource.init.ScriptUtils;

/**
 * The connection of an application to the database that stores its keysets. It is open once there
 * is a {@code DataSource}.
 *
 * @since 0.1
 */
public final class Database implements dev.latchkey.store.Connection {

  private static final Logger logger = LoggerFactory.getLogger(Database.class);

  /** Bounds how long callers who hold every connection can delay a refresh. */
  private static final int CONNECTION_SECONDS = 2;

  /** Bounds waiting for locks, too. */
  private static final int STATEMENT_SECONDS = 5;

  /** Ends waiting for a server that is gone. */
  private static final int NETWORK_MILLIS = 10_000;

  private static final int HEADER_CHECKS = 30;
  private static final Duration HEADER_INTERVAL = Duration.ofMillis(100);

  private final @Nullable String dataSource;
  private final String table;
  private final DatabaseInitializationMode initialization;
  private final int statementSeconds;
  private final ExecutorService threads =
      Executors.newCachedThreadPool(DaemonThreads.named("latchkey-jdbc"));
  private volatile @Nullable Opened opened;
  private volatile @Nullable String neededFirstBy;

  /**
   * @param inProcess whether the database runs in this process, and has no clock of its own
   */
  private record Opened(DataSource dataSource, Dialect dialect, boolean inProcess) {}

  private enum Table {
    MISSING,
    WITHOUT_HEADER,
    COMPLETE
  }

  /** What is done with a connection. */
  interface Work<T> {
    T with(Connection connection) throws SQLException;
  }

  /**
   * @param dataSource name of the bean, or null for the annotated or primary one
   * @param table name of the table, which may include its schema
   * @param initialization when to create the table if it does not exist
   */
  public Database(
      @Nullable String dataSource, String table, DatabaseInitializationMode initialization) {
    this(dataSource, table, initialization, STATEMENT_SECONDS);
  }

  Database(
      @Nullable String dataSource,
      String table,
      DatabaseInitializationMode initialization,
      int statementSeconds) {
    this.dataSource = dataSource;
    this.table = table;
    this.initialization = initialization;
    this.statementSeconds = statementSeconds;
  }

  /** The cause of a refusal is left out, since Spring Boot would explain it instead. */
  @Override
  public void useBeans(ListableBeanFactory beans) {
    try {
      DataSource chosen = beans.getBean(KeysetDataSources.class).choose(dataSource);
      neededFirstBy = DatabaseInitialized.await(beans);
      open(chosen);
    } catch (BeansException ex) {
      if (ex.contains(BeanCurrentlyInCreationException.class)) {
        throw new LatchkeyException(
            "Keysets are stored in a database whose DataSource needs a keyset: " + BeanCycle.of(ex),
            "Remove the keyset from what creates the DataSource, or store the keysets in another"
                + " database: set latchkey.store.jdbc.datasource.");
      }
      throw ex;
    }
  }

  /** Connects for the first time, and creates the table if that is wanted. */
  void open(DataSource dataSource) {
    try (Connection connection = dataSource.getConnection()) {
      DatabaseMetaData database = connection.getMetaData();
      Dialect dialect = Dialect.of(database.getDatabaseProductName());
      opened =
          new Opened(
              dataSource,
              dialect,
              dialect == Dialect.H2
                  && !String.valueOf(database.getURL()).matches("jdbc:h2:(tcp|ssl):.*"));
    } catch (SQLException ex) {
      throw DatabaseErrors.unavailable(ex);
    }
    if (initialization == DatabaseInitializationMode.NEVER || state() == Table.COMPLETE) {
      return;
    }
    boolean embedded = EmbeddedDatabaseConnection.isEmbedded(dataSource);
    if (embedded || initialization == DatabaseInitializationMode.ALWAYS) {
      initialize(embedded);
    }
  }

  private void initialize(boolean embedded) {
    if (state() == Table.MISSING) {
      createTable();
      if (!embedded) {
        logger.warn(
            "Created table {} in {}, and with it new keysets. If it existed before, they do not"
                + " decrypt your data: restore it, or correct the schema",
            table,
            dialect());
      }
    }
    awaitHeader();
  }

  /**
   * H2 and Oracle show a table that another instance is creating before they show its header row.
   * If the row does not appear, the table was truncated, which the first read reports.
   */
  private void awaitHeader() {
    for (int left = HEADER_CHECKS; left > 0 && state() != Table.COMPLETE; left--) {
      LockSupport.parkNanos(HEADER_INTERVAL.toNanos());
    }
  }

  /** Another instance may do the same at the same time. */
  private void createTable() {
    try {
      write(
          connection -> {
            ScriptUtils.executeSqlScript(
                connection, new ByteArrayResource(dialect().schema(table).getBytes()));
            return true;
          });
    } catch (ScriptException ex) {
      if (state() == Table.MISSING) {
        throw ex.getCause() instanceof SQLException cause ? errors().of(cause) : ex;
      }
    }
  }

  private Table state() {
    return read(
        connection -> {
          try (PreparedStatement select =
              prepare(connection, "SELECT 1 FROM {table} WHERE name = 'latchkey'")) {
            return select.executeQuery().next() ? Table.COMPLETE : Table.WITHOUT_HEADER;
          } catch (SQLException ex) {
            if (DatabaseErrors.isMissing(ex)) {
              return Table.MISSING;
            }
            throw ex;
          }
        });
  }

  /** The number of bytes up to which the server accepts statements, if it has a limit. */
  long largestStatement() {
    if (dialect() != Dialect.MARIADB && dialect() != Dialect.MYSQL) {
      return Long.MAX_VALUE;
    }
    return read(
        connection -> {
          try (PreparedStatement select = prepare(connection, "SELECT @@max_allowed_packet")) {
            ResultSet row = select.executeQuery();
            row.next();
            return row.getLong(1);
          }
        });
  }

  boolean isInProcess() {
    return opened().inProcess();
  }

  Dialect dialect() {
    return opened().dialect();
  }

  DatabaseErrors errors() {
    return new DatabaseErrors(dialect(), table, dialect().schema(table), neededFirstBy);
  }

  private Opened opened() {
    Opened current = opened;
    if (current == null) {
      throw new LatchkeyException(
          "The database of the keysets is not open: there is no DataSource yet",
          "Use keysets in beans, not while properties are read.");
    }
    return current;
  }

  PreparedStatement prepare(Connection connection, String sql) throws SQLException {
    PreparedStatement statement =
        connection.prepareStatement(
            sql.replace("{table}", table)
                .replace("{readTime}", dialect().readTime)
                .replace("{writeTime}", dialect().writeTime)
                .replace("{readOnly}", dialect().readOnly)
                .replace("{length}", dialect().length));
    statement.setQueryTimeout(statementSeconds);
    return statement;
  }

  /** Runs one statement in a transaction of its own, so that it sees the newest rows. */
  <T> T read(Work<T> work) {
    return run(work);
  }

  /** Runs statements in a transaction of their own, which an exception rolls back. */
  <T> T write(Work<T> work) {
    return run(
        connection -> {
          connection.setAutoCommit(false);
          try {
            isolate(connection);
            T result = work.with(connection);
            connection.commit();
            return result;
          } catch (SQLException | RuntimeException ex) {
            rollBack(connection, ex);
            throw ex;
          }
        });
  }

  private void isolate(Connection connection) throws SQLException {
    if (dialect().isolatesOneTransaction()) {
      try (PreparedStatement set =
          prepare(connection, "SET TRANSACTION ISOLATION LEVEL READ COMMITTED")) {
        set.execute();
      }
    }
  }

  private static void rollBack(Connection connection, Exception failure) {
    try {
      connection.rollback();
    } catch (SQLException ex) {
      failure.addSuppressed(ex);
    }
  }

  private <T> T run(Work<T> work) {
    try (Connection connection = connect(opened().dataSource());
        ConnectionSettings ignored = ConnectionSettings.apply(connection, NETWORK_MILLIS)) {
      return work.with(connection);
    } catch (SQLException ex) {
      throw errors().of(ex);
    }
  }

  /** Pools wait for as long as callers allow, which may be long. */
  private Connection connect(DataSource dataSource) throws SQLException {
    CompletableFuture<Connection> result = new CompletableFuture<>();
    Future<?> attempt =
        threads.submit(
            () -> {
              try {
                Connection connection = dataSource.getConnection();
                if (!result.complete(connection)) {
                  connection.close();
                }
              } catch (SQLException | RuntimeException ex) {
                result.completeExceptionally(ex);
              }
              return null;
            });
    try {
      return result.get(CONNECTION_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException ex) {
      throw ex.getCause() instanceof SQLException cause ? cause : new SQLException(ex.getCause());
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      return abandoned(result, attempt, "interrupted");
    } catch (TimeoutException ex) {
      return abandoned(
          result,
          attempt,
          "the DataSource has no free connection within %s s".formatted(CONNECTION_SECONDS));
    }
  }

  /** The connection may have arrived in the meantime. */
  private static Connection abandoned(
      CompletableFuture<Connection> result, Future<?> attempt, String why) throws SQLException {
    if (result.completeExceptionally(new TimeoutException())) {
      attempt.cancel(true);
      throw new SQLTransientConnectionException(why);
    }
    return result.join();
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  @Override
  public String toString() {
    return "table %s in %s".formatted(table, dialect());
  }
}
