package dev.latchkey.sql.internal.catalog;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** The triggers, and the rules of PostgreSQL, that an update of only one column fires. */
public record UpdateTriggers(CatalogEntry column) {

  /** Returns their names, as far as this user may see them. */
  public List<String> names() throws SQLException {
    List<String> names = new ArrayList<>();
    for (String each : column.updateTriggers()) {
      if (fires(each)) {
        names.add(each);
      }
    }
    return names;
  }

  /** An update also sets the columns that are generated from its own. */
  private boolean fires(String trigger) throws SQLException {
    Location stored = column.stored();
    if (stored == null || !(column.syntax() instanceof SkippableTriggers dialect)) {
      return true;
    }
    List<String> listed = dialect.firingColumns(stored.table(), trigger);
    Predicate<String> isListed = name -> listed.stream().anyMatch(name::equalsIgnoreCase);
    return listed.isEmpty()
        || isListed.test(stored.name())
        || column.derivedColumns().stream().anyMatch(isListed);
  }

  /** Returns how one of them can skip the updates of some columns, as an imperative clause. */
  public String adviceToSkip(String trigger, Predicate<String> isSkipped) throws SQLException {
    Location stored = column.stored();
    return stored != null && column.syntax() instanceof SkippableTriggers dialect
        ? dialect.adviceToSkip(stored.table(), trigger, isSkipped)
        : "drop it, or disable it during each run";
  }
}
