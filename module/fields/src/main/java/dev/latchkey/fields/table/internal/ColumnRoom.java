package dev.latchkey.fields.table.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.fields.value.internal.ValueCipher;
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

  /** How long a definition is trusted where the database would not refuse the write itself. */
  private static final long TRUSTED_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The most bytes that UTF-8 needs for a {@code char}. */
  private static final long BYTES_PER_CHAR = 3;

  private final TableColumn column;
  private final Map<String, Known> byDatabase = new ConcurrentHashMap<>();

  /** What was read last. The shape is null if it could not be read. */
  private record Known(@Nullable ColumnShape shape, boolean stores, boolean expires, long readAt) {

    boolean isTrusted() {
      return !expires || System.nanoTime() - readAt < TRUSTED_NANOS;
    }
  }

  public ColumnRoom(TableColumn column) {
    this.column = column;
  }

  /** Fails if the ciphertext of a value does not fit. */
  public void require(Object value, Connection connection) {
    Optional<LiveColumn> refusing =
        refusing(connection, known -> known.stores && fits(value, known.shape));
    if (refusing.isEmpty()) {
      return;
    }
    LiveColumn live = refusing.get();
    StoredForm form = column.form();
    long size = column.declared().cipher().size(value, form);
    String reason =
        live.stores(form)
            ? "its ciphertext has %s %s, and column %s is a %s"
                .formatted(size, form.unit(), column, live.type())
            : "column %s is a %s".formatted(column, live.type());
    List<String> statements;
    try {
      statements = live.statementsToStore(form, size);
    } catch (SQLException ex) {
      statements = List.of();
    }
    throw refused(
        reason, "A ciphertext is longer than its plaintext. Alter the column:", statements);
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
    Optional<LiveColumn> refusing =
        refusing(connection, known -> known.shape == null || !known.shape.hasDefault());
    if (refusing.isPresent()) {
      throw refused(
          "it is null, so the database would store the default of %s as plaintext"
              .formatted(column),
          "Initialize the attribute in its class, remove @ColumnDefault, and drop the default:",
          List.of(refusing.get().statementToDropDefault()));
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
  private Optional<LiveColumn> refusing(Connection connection, Predicate<Known> accepts) {
    try {
      String database = connection.getMetaData().getURL() + " " + connection.getCatalog();
      Known known = byDatabase.get(database);
      if (known != null && known.isTrusted() && accepts.test(known)) {
        return Optional.empty();
      }
      Optional<LiveColumn> live = read(connection, database);
      return live.filter(each -> !accepts.test(known(each)));
    } catch (SQLException ex) {
      logger.debug("The connection for {} failed, which the write reports", column, ex);
      return Optional.empty();
    }
  }

  private Optional<LiveColumn> read(Connection connection, String database) {
    try {
      Optional<LiveColumn> live = LiveColumn.find(connection, column.table(), column.name());
      live.ifPresent(each -> byDatabase.put(database, known(each)));
      return live;
    } catch (SQLException ex) {
      logger.warn(
          "Column {} is written without checking its size: its definition cannot be read (SQL"
              + " state {})",
          column,
          ex.getSQLState());
      byDatabase.put(database, new Known(null, true, true, System.nanoTime()));
      return Optional.empty();
    }
  }

  private Known known(LiveColumn live) {
    return new Known(live.shape(), live.stores(column.form()), live.truncates(), System.nanoTime());
  }
}
