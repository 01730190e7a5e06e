package dev.latchkey.fields.check.internal;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.judge.internal.ColumnNeeds;
import dev.latchkey.fields.judge.internal.TableJudge;
import dev.latchkey.fields.judge.internal.Verdict;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** The encrypted columns that a running application has in one table. */
record GuardedTable(String name, List<ColumnGuard> columns) {

  static List<GuardedTable> of(List<ColumnGuard> columns) {
    return columns.stream()
        .collect(groupingBy(each -> each.column().table(), LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(each -> new GuardedTable(each.getKey(), each.getValue()))
        .toList();
  }

  /** Judges the columns that the application writes. */
  Verdict judge(Connection connection) throws SQLException {
    return TableJudge.judge(
        columns.stream()
            .map(ColumnGuard::column)
            .filter(each -> each.mapping().isWritten())
            .map(ColumnNeeds::of)
            .toList(),
        connection);
  }

  @Override
  public String toString() {
    return columns.stream().map(ColumnGuard::toString).collect(joining(", "));
  }
}
