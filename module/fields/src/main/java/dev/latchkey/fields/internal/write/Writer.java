package dev.latchkey.fields.internal.write;

import dev.latchkey.sql.internal.dialect.Dialects;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The connection on which the application writes.
 *
 * @param tenant the name by which a data source of tenants opens another connection to these rows
 * @param schema needed only if several schemas have the table
 */
public record Writer(Connection connection, @Nullable String tenant, Supplier<Schema> schema) {

  /** A connection whose schema is not known yet. */
  static Writer on(Connection connection) {
    Schema schema = new Schema();
    return new Writer(connection, null, () -> schema);
  }

  /** The current schema of a connection. Asking may take a round trip, so writes share it. */
  public static final class Schema {

    private @Nullable String name;

    /** The application may have selected another schema. */
    public void forget() {
      name = null;
    }
  }

  /** Identifies the database of a connection. */
  record Database(@Nullable String url, @Nullable String catalog) {}

  /** The driver knows this without asking the server. */
  Database database() throws SQLException {
    return new Database(connection.getMetaData().getURL(), connection.getCatalog());
  }

  String currentSchema() throws SQLException {
    Schema known = schema.get();
    if (known.name == null) {
      known.name = Objects.requireNonNullElse(Dialects.of(connection).currentSchema(), "");
    }
    return known.name;
  }
}
