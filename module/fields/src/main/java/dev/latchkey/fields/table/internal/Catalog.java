package dev.latchkey.fields.table.internal;

import dev.latchkey.fields.value.internal.StoredForm;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What one kind of database says about a column, and the statements that alter it there. */
interface Catalog {

  /**
   * A check constraint on this column alone.
   *
   * @param drop the statement that drops it; empty if altering the type of the column does that
   */
  record Check(String condition, String drop) {}

  /** The column as the metadata of JDBC names it. */
  record Location(@Nullable String catalog, @Nullable String schema, String table, String name) {}

  /** Empty if the driver does not say. */
  Optional<Location> location() throws SQLException;

  /** Empty if there is no such table or column. */
  Optional<ColumnShape> shape() throws SQLException;

  List<Check> checks() throws SQLException;

  /** The statement that keeps all values as text or bytes, in a column of at least this size. */
  String alter(ColumnShape shape, StoredForm form, long size) throws SQLException;

  /** Whether text can be written to a column of bytes. */
  default boolean takesTextAsBytes() {
    return true;
  }

  /** Whether the database may cut a value off instead of refusing it. */
  default boolean truncates() {
    return false;
  }
}
