package dev.latchkey.sql.internal.catalog;

import java.sql.SQLException;
import java.util.List;
import java.util.function.Predicate;

/** A {@link Dialect} in which the work of a trigger can be left out for the updates of a column. */
public interface SkippableTriggers {

  /** How a trigger skips the updates of a run, in a database that has {@code update of}. */
  String FOR_OTHER_COLUMNS =
      "replace it with a trigger for an `update of` only the columns that are neither encrypted nor blind indexes";

  /** Returns the columns in the {@code update of} of a trigger; empty if every update fires it. */
  default List<String> firingColumns(Relation table, String trigger) throws SQLException {
    return List.of();
  }

  /** Returns how a trigger can skip the updates of some columns, as an imperative clause. */
  String adviceToSkip(Relation table, String trigger, Predicate<String> isSkipped)
      throws SQLException;
}
