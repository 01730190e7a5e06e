package dev.latchkey.fields.judge.internal;

import dev.latchkey.reencryption.internal.catalog.TableIndex;
import dev.latchkey.reencryption.internal.dialect.ddl.Ddl;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/**
 * Compares the catalog of a table with what its encrypted attributes need. Startup, the list of
 * problems and the command only present its findings. A question that fails is a finding too, and
 * the other questions are still asked.
 */
public final class TableJudge {

  private TableJudge() {}

  /** Judges all encrypted columns of one table together, since they share keys and the row. */
  public static Verdict judge(List<ColumnNeeds> columns, Connection connection)
      throws SQLException {
    Examination table = Examination.of(columns, connection);
    TypeRules types = new TypeRules(table);
    List<TableIndex> indexes = types.judge();
    table.ask("the database objects that use it", new DependentRules(table, types)::judge);
    KeyRules keys = new KeyRules(table, indexes);
    keys.judge();
    table.ask("its collation", new CollationRules(table)::judge);
    List<ColumnNeeds> withoutIndex =
        table.columns().stream()
            .filter(Examination.Column::cannotStoreIndex)
            .map(Examination.Column::needs)
            .toList();
    return new Verdict(
        table.findings(), keys.created(), withoutIndex, types.largeObjects(), table.ddl());
  }

  /** The statements that give one column the type that it needs. */
  public static List<String> toStore(ColumnNeeds column, Connection connection)
      throws SQLException {
    Examination table = Examination.of(List.of(column), connection);
    new TypeRules(table).judge();
    return Ddl.statements(
        table.findings().stream().flatMap(each -> each.changes().stream()).toList());
  }

  /** What these columns of one table need before a version without Latchkey writes them again. */
  public static Verdict wayBack(List<ColumnNeeds> columns, Connection connection)
      throws SQLException {
    Examination table = Examination.of(columns, connection);
    table.ask("its unique keys", new WayBackRules(table)::judge);
    return new Verdict(table.findings(), List.of(), List.of(), List.of(), table.ddl());
  }
}
