package dev.latchkey.fields.internal.schema;

import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Ddl;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * Compares the catalog of a table with what its encrypted attributes need. Startup, the list of
 * problems and the command only present its findings. A question that fails is a finding too, and
 * the other questions are still asked.
 */
public final class TableJudge {

  /** The index columns that exist, but that no row uses yet. The catalog does not show them. */
  public interface EmptyIndexes {

    /** For a caller that reads no rows. */
    EmptyIndexes UNKNOWN = column -> false;

    boolean includes(ColumnNeeds column) throws SQLException;
  }

  private TableJudge() {}

  /** Judges all encrypted columns of one table together, since they share keys and the row. */
  public static Verdict judge(List<ColumnNeeds> columns, Connection connection)
      throws SQLException {
    return judge(columns, EmptyIndexes.UNKNOWN, connection);
  }

  /** Judges the same, and treats the normalization of an empty index as free to choose. */
  public static Verdict judge(List<ColumnNeeds> columns, EmptyIndexes empty, Connection connection)
      throws SQLException {
    Examination table = Examination.of(columns, connection);
    TypeRules types = new TypeRules(table);
    List<TableIndex> indexes = types.judge();
    table.ask("the database objects that use it", new DependentRules(table, types)::judge);
    IndexNames names = new IndexNames(table);
    KeyRules keys = new KeyRules(table, indexes, names);
    keys.judge();
    Map<ColumnNeeds, List<String>> unguarded =
        IndexRotationRules.judge(columns, table, keys, names);
    table.ask("its collation", new CollationRules(table, empty)::judge);
    List<ColumnNeeds> withoutIndex =
        table.columns().stream()
            .filter(Examination.Column::cannotStoreIndex)
            .map(Examination.Column::needs)
            .toList();
    return new Verdict(
        table.findings(),
        keys.created(),
        keys.resulting(),
        keys.unique(),
        table.columns().isEmpty() ? null : keys.rules(),
        withoutIndex,
        types.largeObjects(),
        unguarded,
        table.ddl());
  }

  /** The statements that give one column the type that it needs. */
  public static List<String> toStore(ColumnNeeds column, Connection connection)
      throws SQLException {
    Examination table = Examination.of(List.of(column), connection);
    new TypeRules(table).judge();
    return Ddl.statements(
        table.findings().stream().flatMap(each -> each.changes().stream()).toList());
  }

  /** Returns what a person has to decide before the index of a column is created. */
  public static List<Finding> beforeIndexing(ColumnNeeds column, Connection connection)
      throws SQLException {
    Examination table = Examination.of(List.of(column), connection);
    table.ask("its collation", new CollationRules(table, EmptyIndexes.UNKNOWN)::judge);
    return table.findings().stream()
        .filter(each -> each.isObstacle() && each.step() == Step.PREPARE)
        .toList();
  }

  /** The indexes that a table can do without, once these columns refuse plaintext. */
  public static Verdict leftovers(List<ColumnNeeds> columns, Connection connection)
      throws SQLException {
    Examination table = Examination.of(columns, connection);
    table.ask("its database indexes", new LeftoverRules(table)::judge);
    return Verdict.of(table.findings(), table.ddl()).only(Finding::belongsToScript);
  }

  /** What these columns of one table need before a version without Latchkey writes them again. */
  public static Verdict wayBack(List<ColumnNeeds> columns, Connection connection)
      throws SQLException {
    Examination table = Examination.of(columns, connection);
    table.ask("its unique keys", new WayBackRules(table)::judge);
    return Verdict.of(table.findings(), table.ddl());
  }

  /** What a table needs before and after the deployment of a version without a next column. */
  public static Verdict withoutNextColumn(
      String name, List<ColumnNeeds> columns, Connection connection) throws SQLException {
    Examination table = Examination.of(columns, connection);
    if (!table.columns().isEmpty()) {
      table.ask(table.columns().get(0), "its next column", new RemovalRules(table, name)::judge);
    }
    return Verdict.of(table.findings(), table.ddl());
  }

  /** Judges only the next columns of a table, for indexes that the application writes itself. */
  public static Verdict nextColumns(List<ColumnNeeds> columns, Connection connection)
      throws SQLException {
    Examination table = Examination.of(columns, connection);
    IndexNames names = new IndexNames(table);
    Map<ColumnNeeds, List<String>> unguarded =
        IndexRotationRules.judge(
            columns, table, new KeyRules(table, table.indexes(), names), names);
    return new Verdict(
        table.findings(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        List.of(),
        unguarded,
        table.ddl());
  }
}
