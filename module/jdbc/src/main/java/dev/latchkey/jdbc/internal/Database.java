package dev.latchkey.jdbc.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.store.internal.DatabaseConnection;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * The connection of an application to the database that stores its keysets. It is open once there
 * is a {@code DataSource}.
 *
 * @since 0.1
 */
public final class Database implements dev.latchkey.store.Connection, DatabaseConnection {

  /** Bounds waiting for locks, too. */
  private static final int STATEMENT_SECONDS = 5;

  private final @Nullable String dataSource;
  private final String table;
  private final DatabaseInitializationMode initialization;
  private final int statementSeconds;
  private final BoundedConnections connections = new BoundedConnections();
  private volatile @Nullable Statements statements;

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
      open(chosen, DatabaseInitialized.await(beans));
    } catch (BeansException ex) {
      if (ex.contains(BeanCurrentlyInCreationException.class)) {
        throw new LatchkeyException(
            "Keysets are stored in a database whose DataSource needs a keyset: " + BeanCycle.of(ex),
            "Remove the dependency on the keyset from the beans that create the"
                + " DataSource, or store the keysets in another database: set"
                + " latchkey.store.jdbc.datasource.");
      }
      throw ex;
    }
  }

  @Override
  public void connect(DataSource database) {
    if (missingTable(database).isPresent()) {
      throw new MissingTableException(table, statements().dialect().schema(table));
    }
  }

  @Override
  public Optional<MissingTable> missingTable(DataSource database) {
    if (dataSource != null && !dataSource.equals("dataSource")) {
      throw new LatchkeyException(
          "Only the application has the DataSource '%s' of the keysets".formatted(dataSource),
          "Use the actions of its jar instead, such as --latchkey.action=reencrypt.");
    }
    open(database, null);
    if (!new KeysetTable(statements()).isMissing()) {
      return Optional.empty();
    }
    return Optional.of(
        new MissingTable(
            table,
            Stream.of(statements().dialect().schema(table).split(";", -1))
                .map(each -> each.strip().replaceAll("\\s+", " "))
                .filter(each -> !each.isEmpty())
                .toList()));
  }

  /**
   * Connects for the first time, and creates the table if that is wanted.
   *
   * @param neededFirstBy the beans for which keysets open before migrations have run, or null
   */
  void open(DataSource dataSource, @Nullable String neededFirstBy) {
    try (Connection connection = dataSource.getConnection()) {
      DatabaseMetaData database = connection.getMetaData();
      Dialect dialect = Dialect.of(database.getDatabaseProductName());
      boolean inProcess =
          dialect == Dialect.H2
              && !String.valueOf(database.getURL()).matches("jdbc:h2:(tcp|ssl):.*");
      boolean isShared =
          dataSource instanceof SingleConnectionDataSource && connection.getAutoCommit();
      statements =
          new Statements(
              dataSource,
              isShared,
              connections,
              dialect,
              inProcess,
              table,
              statementSeconds,
              neededFirstBy);
    } catch (SQLException ex) {
      throw DatabaseErrors.unavailable(ex);
    }
    new KeysetTable(statements()).initialize(initialization);
  }

  @Override
  public boolean isServer() {
    return !statements().inProcess();
  }

  Statements statements() {
    Statements current = statements;
    if (current == null) {
      throw new LatchkeyException(
          "The database of the keysets is not open: there is no DataSource yet",
          "Use keysets in beans, not while properties are read.");
    }
    return current;
  }

  @Override
  public void close() {
    connections.close();
  }

  @Override
  public String toString() {
    return "table %s in %s".formatted(table, statements().dialect());
  }
}
