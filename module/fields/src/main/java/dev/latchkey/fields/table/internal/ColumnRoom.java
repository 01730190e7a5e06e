package dev.latchkey.fields.table.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.fields.value.internal.ValueCipher;
import dev.latchkey.reencryption.internal.catalog.ColumnShape;
import dev.latchkey.reencryption.internal.catalog.Trigger;
import dev.latchkey.reencryption.internal.catalog.Trigger.Effect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses a write that its column would not store as it is. It uses the connection of that write,
 * so that each tenant's column is checked and no second connection is needed.
 */
public final class ColumnRoom {

  private static final Logger logger = LoggerFactory.getLogger(ColumnRoom.class);

  /** How long a definition is trusted: a column may be altered, or get a trigger. */
  private static final long TRUSTED_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The most bytes that UTF-8 needs for a {@code char}. */
  private static final long BYTES_PER_CHAR = 3;

  private final TableColumn column;
  private final Map<String, Known> byDatabase = new ConcurrentHashMap<>();

  /**
   * What was read last.
   *
   * @param shape null if it could not be read
   * @param obstacles the triggers that destroy every ciphertext
   * @param mayBeChanged whether any trigger may reach the column
   */
  private record Known(
      @Nullable ColumnShape shape,
      boolean stores,
      List<Obstacle> obstacles,
      boolean mayBeChanged,
      long readAt) {

    boolean isTrusted() {
      return System.nanoTime() - readAt < TRUSTED_NANOS;
    }
  }

  private record Read(LiveColumn live, Known known) {}

  public ColumnRoom(TableColumn column) {
    this.column = column;
  }

  public TableColumn column() {
    return column;
  }

  /** Fails if the ciphertext of a value does not fit, or if a trigger would destroy it. */
  public void require(Object value, Connection connection) {
    Optional<Read> refusing =
        refusing(
            connection,
            known -> known.stores && known.obstacles.isEmpty() && fits(value, known.shape));
    if (refusing.isEmpty()) {
      return;
    }
    List<Obstacle> obstacles = refusing.get().known.obstacles;
    if (!obstacles.isEmpty()) {
      throw refused(
          "column %s has %s".formatted(column, obstacles.get(0).what()),
          "SQL cannot compute with a ciphertext. Compute the value in the application instead:",
          obstacles.stream().map(Obstacle::drop).toList());
    }
    LiveColumn live = refusing.get().live;
    StoredForm form = column.form();
    long size = column.declared().cipher().size(value, form);
    String reason =
        live.stores(form)
            ? "its ciphertext has %s %s, and column %s is a %s"
                .formatted(size, form.unit(), column, live.type())
            : "column %s is a %s".formatted(column, live.type());
    throw refused(
        reason,
        "A ciphertext is longer than its plaintext. Alter the column:",
        ifKnown(() -> live.statementsToStore(form, size)));
  }

  private boolean fits(Object value, @Nullable ColumnShape shape) {
    if (shape == null || shape.room() == ColumnShape.UNLIMITED) {
      return true;
    }
    ValueCipher<Object> cipher = column.declared().cipher();
    StoredForm form = column.form();
    return (value instanceof String text
            && shape.kind() != ColumnShape.Kind.PADDED_BYTES
            && shape.fits(form.size(text.length() * BYTES_PER_CHAR + cipher.overhead())))
        || shape.fits(cipher.size(value, form));
  }

  /** Fails if an insert that omits the column would store its default, which is not encrypted. */
  public void requireNoDefault(Connection connection) {
    Optional<Read> refusing =
        refusing(connection, known -> known.shape == null || !known.shape.hasDefault());
    if (refusing.isPresent()) {
      throw refused(
          "it is null, so the database would store the default of %s as plaintext"
              .formatted(column),
          "Initialize the attribute in its class, remove @ColumnDefault, and drop the default:",
          ifKnown(() -> List.of(refusing.get().live.entry().statementToDropDefault())));
    }
  }

  /** Whether a trigger may change the column, so that written rows need a {@link ReadBack}. */
  public boolean needsReadBack(Connection connection) {
    try {
      String database = database(connection);
      Known known = byDatabase.get(database);
      if (known == null || !known.isTrusted()) {
        known = read(connection, database).map(Read::known).orElse(null);
      }
      return known != null && known.mayBeChanged;
    } catch (SQLException ex) {
      logger.debug("The connection for {} failed, which the write reports", column, ex);
      return false;
    }
  }

  private interface Statements {
    List<String> get() throws SQLException;
  }

  private static List<String> ifKnown(Statements statements) {
    try {
      return statements.get();
    } catch (SQLException ex) {
      return List.of();
    }
  }

  private LatchkeyException refused(String reason, String action, List<String> statements) {
    return new LatchkeyException(
        "%s cannot be saved: %s".formatted(column.declared().attribute(), reason),
        "%s%n%n%s".formatted(action, LiveColumn.indented(statements)));
  }

  /**
   * The column, if it does not accept a write. It is read again first: it may have been altered.
   */
  private Optional<Read> refusing(Connection connection, Predicate<Known> accepts) {
    try {
      String database = database(connection);
      Known known = byDatabase.get(database);
      if (known != null && known.isTrusted() && accepts.test(known)) {
        return Optional.empty();
      }
      return read(connection, database).filter(each -> !accepts.test(each.known));
    } catch (SQLException ex) {
      logger.debug("The connection for {} failed, which the write reports", column, ex);
      return Optional.empty();
    }
  }

  private static String database(Connection connection) throws SQLException {
    return connection.getMetaData().getURL() + " " + connection.getCatalog();
  }

  private Optional<Read> read(Connection connection, String database) {
    try {
      Optional<LiveColumn> live = LiveColumn.find(connection, column.table(), column.name());
      if (live.isEmpty()) {
        return Optional.empty();
      }
      Known known = known(live.get(), connection);
      byDatabase.put(database, known);
      return Optional.of(new Read(live.get(), known));
    } catch (SQLException ex) {
      logger.warn(
          "Column {} is written without checking its size: its definition cannot be read (SQL"
              + " state {})",
          column,
          ex.getSQLState());
      byDatabase.put(database, new Known(null, true, List.of(), false, System.nanoTime()));
      return Optional.empty();
    }
  }

  private Known known(LiveColumn live, Connection connection) throws SQLException {
    Map<Trigger, Effect> triggers = live.entry().triggers();
    return new Known(
        live.shape(),
        live.stores(column.form()),
        LiveColumn.obstacles(triggers, Effect.COMPUTES),
        !triggers.isEmpty() || isRowAssigned(connection),
        System.nanoTime());
  }

  /** Whether a trigger assigns a column to which the ciphertexts are bound. */
  private boolean isRowAssigned(Connection connection) throws SQLException {
    for (TableColumn.Row row : column.rows().values()) {
      Optional<LiveColumn> live = LiveColumn.find(connection, column.table(), row.name());
      if (live.isPresent()
          && live.get().entry().triggers().values().stream().anyMatch(it -> it != Effect.UNKNOWN)) {
        return true;
      }
    }
    return false;
  }
}
