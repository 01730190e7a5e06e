package dev.latchkey.jpa.column.internal;

import dev.latchkey.fields.internal.write.ColumnGuard;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the columns that a bulk statement on an entity may write without naming them. */
public final class BulkWrites {

  /**
   * The guards by the name of an entity: for its own columns, and all columns of the tables that it
   * updates.
   */
  private final Map<String, List<ColumnGuard>> inserted = new HashMap<>();

  private final Map<String, List<ColumnGuard>> updated = new HashMap<>();

  /**
   * Adds an entity.
   *
   * @param attributes the names of its encrypted attributes
   * @param columns those of its tables, which other entities may share
   */
  public void add(String entity, List<String> attributes, List<ColumnGuard> columns) {
    inserted.put(entity, columns.stream().filter(each -> attributes.contains(name(each))).toList());
    updated.put(entity, columns);
  }

  /**
   * Fails if an insert would store the default of a column.
   *
   * @param named the encrypted attributes that it names
   */
  public void requireNoDefault(String entity, List<String> named) {
    inserted.getOrDefault(entity, List.of()).stream()
        .filter(each -> !named.contains(name(each)))
        .forEach(ColumnGuard::requireNoDefaultInBulk);
  }

  /** Fails if an update may make the database compute with a ciphertext. */
  public void requireNoTrigger(String entity) {
    updated.getOrDefault(entity, List.of()).forEach(ColumnGuard::requireIntactInBulk);
  }

  private static String name(ColumnGuard column) {
    return column.column().declared().attribute();
  }
}
