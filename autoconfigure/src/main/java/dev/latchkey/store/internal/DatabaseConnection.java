package dev.latchkey.store.internal;

import dev.latchkey.LatchkeyException;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;

/** The connection of a store in the application's database. */
public interface DatabaseConnection {

  /**
   * Connects to the database of {@code spring.datasource}, in a process without beans.
   *
   * @throws MissingTableException if it lacks the table of the store
   * @throws LatchkeyException if it is unavailable, or is not known to have the store
   */
  void connect(DataSource database);

  /** The database answers, but does not have the table of the keysets. */
  final class MissingTableException extends LatchkeyException {

    public MissingTableException(String table, String schema) {
      super(
          "Table %s does not exist in the database of spring.datasource".formatted(table),
          "Run the migration that creates it:\n\n" + schema.indent(4));
    }
  }

  /** A table that does not exist, with the statements that create it. */
  record MissingTable(String name, List<String> statements) {}

  /** Connects as {@link #connect} does, but returns the store's table if it is missing. */
  Optional<MissingTable> missingTable(DataSource database);

  /** Whether the database runs outside of this process. Ask after a keyset has been read. */
  boolean isServer();
}
