package dev.latchkey.jpa.column.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.table.internal.BulkRisk;
import dev.latchkey.fields.table.internal.LiveColumn;
import dev.latchkey.fields.table.internal.Obstacle;
import dev.latchkey.fields.table.internal.TableColumn;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Refuses bulk statements in which a default or a trigger would write an encrypted column.
 * Hibernate translates them without a connection, so this relies on what startup has found.
 */
public final class BulkWrites {

  /** By the name of an entity: its own columns, and all columns of the tables that it updates. */
  private final Map<String, List<TableColumn>> inserted = new HashMap<>();

  private final Map<String, List<TableColumn>> updated = new HashMap<>();
  private volatile List<BulkRisk> risks = List.of();

  /**
   * Adds an entity.
   *
   * @param attributes the names of its encrypted attributes
   * @param columns those of its tables, which other entities may share
   */
  public void add(String entity, List<String> attributes, List<TableColumn> columns) {
    inserted.put(entity, columns.stream().filter(each -> attributes.contains(name(each))).toList());
    updated.put(entity, columns);
  }

  public void observe(List<BulkRisk> found) {
    risks = found;
  }

  /**
   * Fails if an insert would store the default of a column.
   *
   * @param named the encrypted attributes that it names
   */
  public void requireNoDefault(String entity, List<String> named) {
    for (BulkRisk risk : of(inserted, entity)) {
      if (!risk.dropDefault().isEmpty() && !named.contains(name(risk.column()))) {
        throw new LatchkeyException(
            "%s cannot be saved: the statement would store the default of %s as plaintext"
                .formatted(name(risk.column()), risk.column()),
            "Insert null, or save entities. Or drop the default, and restart:%n%n%s"
                .formatted(LiveColumn.indented(risk.dropDefault())));
      }
    }
  }

  /** Fails if an update may make a trigger compute with a ciphertext. */
  public void requireNoTrigger(String entity) {
    for (BulkRisk risk : of(updated, entity)) {
      List<Obstacle> triggers = risk.triggers();
      if (!triggers.isEmpty()) {
        throw new LatchkeyException(
            "%s cannot be saved by a bulk statement: column %s has %s"
                .formatted(name(risk.column()), risk.column(), triggers.get(0).what()),
            "Load the entities and change them. Or drop the trigger, and restart:%n%n%s"
                .formatted(LiveColumn.indented(triggers.stream().map(Obstacle::drop).toList())));
      }
    }
  }

  private List<BulkRisk> of(Map<String, List<TableColumn>> columns, String entity) {
    List<TableColumn> written = columns.getOrDefault(entity, List.of());
    return risks.stream().filter(each -> written.contains(each.column())).toList();
  }

  private static String name(TableColumn column) {
    return column.declared().attribute();
  }
}
