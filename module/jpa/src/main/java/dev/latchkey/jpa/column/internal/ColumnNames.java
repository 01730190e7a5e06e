package dev.latchkey.jpa.column.internal;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.sql.internal.catalog.SqlName;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes the SQL that may use an encrypted column or its index. In doubt, it does. */
public final class ColumnNames {

  /** All columns of a table, and not {@code count(*)}. */
  private static final Pattern STAR = Pattern.compile("(?<!\\()\\*");

  private final List<AttributeColumn> columns;

  public ColumnNames(List<AttributeColumn> columns) {
    this.columns = columns;
  }

  public boolean mayBeUsedBy(String statement) {
    String sql = statement.toLowerCase(Locale.ROOT);
    for (AttributeColumn column : columns) {
      AttributeColumn.Index index = column.index();
      boolean isQuery = column.isOfQuery();
      if ((isQuery || names(sql, column.table()))
          && (names(sql, column.name())
              || (index != null && index.columns().stream().anyMatch(each -> names(sql, each)))
              || (!isQuery && STAR.matcher(sql).find()))) {
        return true;
      }
    }
    return false;
  }

  private static boolean names(String sql, String qualified) {
    String name = SqlName.of(qualified).name().toLowerCase(Locale.ROOT);
    for (int at = sql.indexOf(name); at >= 0; at = sql.indexOf(name, at + 1)) {
      if (!isInName(sql, at - 1) && !isInName(sql, at + name.length())) {
        return true;
      }
    }
    return false;
  }

  private static boolean isInName(String sql, int position) {
    return position >= 0
        && position < sql.length()
        && Character.isJavaIdentifierPart(sql.charAt(position));
  }
}
