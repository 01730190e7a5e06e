package dev.latchkey.key.rotation.internal.column;

import java.util.List;

/** Describes encrypted columns. The page shows the columns of each bean of this type. */
@FunctionalInterface
public interface ColumnStatusSource {

  /** The columns that are encrypted with a keyset. Answers from memory, without a query. */
  List<ColumnStatus> columns(String keyset);
}
