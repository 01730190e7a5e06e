package dev.latchkey.sql.internal.ddl;

import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.SqlName;
import java.util.List;

/**
 * The type that a column needs.
 *
 * @param shape the column as it is
 * @param isText false for bytes
 * @param size the least number of characters or bytes
 * @param checks the conditions to keep of those that are a part of its present type
 */
public record NewType(
    SqlName column, ColumnShape shape, boolean isText, long size, List<String> checks) {

  /** Whether only the column's size changes. */
  public boolean isWidening() {
    return isText ? shape.isText() : shape.isBinary();
  }
}
