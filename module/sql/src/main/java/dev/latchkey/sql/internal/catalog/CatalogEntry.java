package dev.latchkey.sql.internal.catalog;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.sql.internal.catalog.Dialect.Check;
import dev.latchkey.sql.internal.catalog.Dialect.Generated;
import dev.latchkey.sql.internal.catalog.Relation.Kind;
import dev.latchkey.sql.internal.catalog.Trigger.Effect;
import dev.latchkey.sql.internal.syntax.PlainView;
import dev.latchkey.sql.internal.syntax.SessionCondition;
import dev.latchkey.sql.internal.syntax.Sql;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A column as its database describes it, followed through views and synonyms to the table that
 * stores it. Startup, saving, jobs and the command all ask this. Valid while its connection is.
 */
public final class CatalogEntry {

  private static final String USE_THE_TABLE =
      "Use the table that stores the rows, or a view of all rows of one table.";

  private final Dialect dialect;
  private final SqlName name;
  private final SqlName column;
  private final List<Step> path = new ArrayList<>();
  private SqlName storedName;
  private @Nullable Location stored;
  private @Nullable BlindSpot unresolved;

  /**
   * An object on the way to the rows.
   *
   * @param reader the user who reads it; null for the current one
   * @param condition which rows it shows; null for all
   */
  private record Step(Location column, @Nullable String reader, @Nullable String condition) {}

  private CatalogEntry(Dialect dialect, SqlName name, SqlName column) {
    this.dialect = dialect;
    this.name = name;
    this.column = column;
    this.storedName = column;
  }

  /** Looks up names that are written as in a statement. */
  public static CatalogEntry of(Dialect dialect, String table, String column) throws SQLException {
    CatalogEntry entry = new CatalogEntry(dialect, SqlName.of(table), SqlName.of(column));
    entry.unresolved = entry.follow(entry.name, entry.column.name(), null);
    return entry;
  }

  private @Nullable BlindSpot follow(SqlName next, String columnName, @Nullable String reader)
      throws SQLException {
    Relation found = dialect.find(next);
    if (found == null || path.stream().anyMatch(step -> step.column.table().equals(found))) {
      return new BlindSpot(
          "the catalog of the database does not show " + next,
          "Name the table with its schema, and grant this user access to it.");
    }
    Location here = new Location(found, columnName);
    String detail = found.detail();
    PlainView view =
        found.kind() == Kind.VIEW && detail != null
            ? PlainView.of(detail, columnName).orElse(null)
            : null;
    path.add(new Step(here, reader, view == null ? null : condition(view)));
    return switch (found.kind()) {
      case TABLE, VERSIONED_TABLE -> {
        stored = here;
        storedName = path.size() == 1 ? column : dialect.queries.quoted(columnName);
        yield null;
      }
      case SYNONYM ->
          detail == null
              ? new BlindSpot(found + " is a synonym whose target is unknown", USE_THE_TABLE)
              : follow(SqlName.of(detail), columnName, reader);
      case VIEW ->
          view == null
              ? opaque(found)
              : follow(SqlName.of(view.table()), view.column(), found.definer());
      case OTHER -> new BlindSpot("%s is %s".formatted(found, detail), USE_THE_TABLE);
    };
  }

  private @Nullable String condition(PlainView view) throws SQLException {
    for (String function : view.functions()) {
      if (dialect.changesRows(function)) {
        return PlainView.UNKNOWN_CONDITION;
      }
    }
    return view.condition();
  }

  private static BlindSpot opaque(Relation view) {
    return view.detail() == null
        ? new BlindSpot(
            view + " is a view whose definition cannot be read",
            "Use the table that stores the rows, or let this user read the definition, as with"
                + " SHOW VIEW.")
        : new BlindSpot(view + " is a view that may leave out rows or values", USE_THE_TABLE);
  }

  /**
   * Why queries may not show all rows; null if they do.
   *
   * @param asTenant whether the session is one of several, one for each declared tenant
   */
  public @Nullable BlindSpot blindSpot(boolean asTenant) throws SQLException {
    for (Step step : path) {
      if (step.condition != null) {
        boolean byTenant = new SessionCondition(List.of()).selectsByTenant(step.condition);
        if (!byTenant || !asTenant) {
          return new BlindSpot(
              "%s is a view that filters rows".formatted(step.column.table()),
              USE_THE_TABLE + (byTenant ? " Or declare the tenants in a Tenants bean." : ""));
        }
      }
      BlindSpot restriction = dialect.restriction(step.column, step.reader, asTenant);
      if (restriction != null) {
        return restriction;
      }
    }
    ColumnShape shape = stored == null ? null : shape();
    if (shape != null && shape.kind() == ColumnShape.Kind.LARGE_OBJECT) {
      return new BlindSpot(
          "the column holds the numbers of large objects",
          "Move their content into a column of type bytea or text.");
    }
    return unresolved;
  }

  /** Why the table that stores the column is unknown; null if it is known. */
  public @Nullable BlindSpot unresolved() {
    return unresolved;
  }

  /** The last object on the way to the rows; null if the catalog does not have the name. */
  public @Nullable Relation origin() {
    return path.isEmpty() ? null : path.getLast().column.table();
  }

  /** The tables of the same name in all schemas of the server, by their qualified names. */
  public Map<String, Relation> namesakes() throws SQLException {
    Map<String, Relation> namesakes = new LinkedHashMap<>();
    if (stored != null) {
      for (Relation each :
          dialect.queries.tables(/* catalog= */ null, /* schema= */ null, stored.table().name())) {
        SqlName qualified = dialect.queries.qualified(each);
        Relation found = dialect.find(qualified);
        if (found != null && qualified.text().matches(SqlName.QUALIFIED)) {
          namesakes.put(qualified.text(), found);
        }
      }
    }
    return namesakes;
  }

  /** Whether this is a view or a synonym, and all its values are stored in a column of a table. */
  public boolean isViewOf(String otherTable, String otherColumn) throws SQLException {
    return stored != null
        && path.size() > 1
        && stored.name().equalsIgnoreCase(SqlName.of(otherColumn).name())
        && stored.table().equals(dialect.find(SqlName.of(otherTable)));
  }

  /** Whether {@link Syntax#HISTORY} shows earlier versions of rows. */
  public boolean hasHistory() {
    return stored != null && stored.table().kind() == Kind.VERSIONED_TABLE;
  }

  /**
   * Whether a unique index covers the column, or a column that is generated from it.
   *
   * @throws LatchkeyException if the table that stores the column is unknown
   */
  public boolean isUnique() throws SQLException {
    if (stored == null) {
      BlindSpot reason = requireNonNull(unresolved);
      throw new LatchkeyException(
          "Cannot determine whether %s.%s is unique: %s"
              .formatted(name, column.name(), reason.cause()),
          reason.fix());
    }
    List<String> names = new ArrayList<>(derivedColumns());
    names.add(stored.name());
    return indexes().stream()
        .anyMatch(key -> key.isUnique() && names.stream().anyMatch(key::covers));
  }

  /** The indexes and unique keys of the table that stores the column; none if that is unknown. */
  public List<TableIndex> indexes() throws SQLException {
    return stored == null ? List.of() : dialect.indexes(stored.table(), storedTable());
  }

  /** Where the values are stored; null if that is unknown. */
  public @Nullable Location stored() {
    return stored;
  }

  /** How a statement names the table that stores the column. */
  public SqlName storedTable() throws SQLException {
    return stored == null || path.size() == 1 ? name : dialect.queries.portable(stored.table());
  }

  /** The column's name in a statement on the table that stores it. */
  public SqlName storedName() {
    return storedName;
  }

  public List<String> readers() throws SQLException {
    return stored == null ? List.of() : dialect.readers(stored);
  }

  /** All columns that the database computes in the table that stores the column. */
  public List<Generated> generatedColumns() throws SQLException {
    return stored == null ? List.of() : dialect.generatedColumns(stored.table());
  }

  /** Returns all columns of its table, each with the text of its default unless that is null. */
  public Map<String, Optional<String>> defaults() throws SQLException {
    return stored == null ? Map.of() : dialect.queries.defaults(stored.table());
  }

  /** The columns that the database computes from this column. */
  public List<String> derivedColumns() throws SQLException {
    if (stored == null) {
      return List.of();
    }
    List<String> names = new ArrayList<>(List.of(stored.name()));
    for (Generated generated : dialect.generatedColumns(stored.table())) {
      if (names.stream().anyMatch(each -> Sql.mayName(generated.expression(), each))) {
        names.add(generated.name());
      }
    }
    return names.subList(1, names.size());
  }

  /** Returns the column's definition; null if there is no such table or column. */
  public @Nullable ColumnShape shape() throws SQLException {
    return dialect.shape(name, column, stored);
  }

  public List<Check> checks() throws SQLException {
    return stored == null ? List.of() : dialect.checks(name, column, stored);
  }

  public List<ForeignKey> foreignKeys() throws SQLException {
    return stored == null ? List.of() : dialect.foreignKeys(stored);
  }

  /** The triggers that may reach the column, with what they do to it. */
  public Map<Trigger, Effect> triggers() throws SQLException {
    Map<Trigger, Effect> effects = new LinkedHashMap<>();
    for (Step step : path) {
      for (Trigger trigger : dialect.triggers(step.column.table())) {
        effects.put(trigger, trigger.effectOn(step.column));
      }
    }
    if (stored == null) {
      effects.put(Trigger.UNSEEN, Effect.UNKNOWN);
    }
    effects.values().removeIf(Effect.NONE::equals);
    return effects;
  }

  public Storage storage() throws SQLException {
    if (!dialect.truncates()) {
      return new Storage(
          /* shape= */ null,
          /* rollsBack= */ true,
          /* trigger= */ null,
          /* locksGaps= */ false); // reading a value back before the commit is enough
    }
    if (stored == null || dialect.rollsBack(stored.table())) {
      return new Storage(
          shape(), stored != null, null, stored != null && dialect.locksGaps() && isUnique());
    }
    return new Storage(
        shape(),
        /* rollsBack= */ false,
        triggers().keySet().stream().filter(Trigger::precedesUpdates).findFirst().orElse(null),
        /* locksGaps= */ false);
  }

  public Syntax syntax() {
    return dialect;
  }

  /**
   * Returns the statement that replaces the numbers of large objects with their text; null unless
   * all plaintext in the column consists of such numbers.
   */
  public @Nullable String largeObjectsAsText(String marker) throws SQLException {
    return dialect.largeObjectsAsText(name, column, marker);
  }

  /** Returns whether the table may have {@link #updateTriggers} that this user cannot see. */
  public boolean hidesUpdateTriggers() throws SQLException {
    return stored != null && dialect.hidesUpdateTriggers(stored.table());
  }

  /** The names of the triggers that an update fires, as far as this user may see them. */
  public List<String> updateTriggers() throws SQLException {
    Set<String> names = new TreeSet<>();
    for (Step step : path) {
      names.addAll(dialect.updateTriggers(step.column.table()));
    }
    return List.copyOf(names);
  }

  public boolean isLargeObject(long number) throws SQLException {
    return dialect.hasLargeObject(number);
  }
}
