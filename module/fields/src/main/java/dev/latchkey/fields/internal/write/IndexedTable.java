package dev.latchkey.fields.internal.write;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A table with blind indexes, which a write asks whether it has to look for a duplicate. */
public interface IndexedTable {

  String name();

  /** Returns the columns that have a blind index. */
  List<AttributeColumn> columns();

  /**
   * Returns the unique keys that do not guard all rows now; none in a healthy table.
   *
   * @param tenant whose own tables are written; null if all tenants share them
   */
  List<UnguardedKey> unguardedKeys(@Nullable String tenant);
}
