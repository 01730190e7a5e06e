package dev.latchkey.sql.internal.dialect;

import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.SqlText;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Change;
import dev.latchkey.sql.internal.ddl.Ddl;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The statements of Oracle, as its documentation describes them. No test runs them. */
final class OracleDdl extends Ddl {

  private static final long LONGEST_RAW = 2_000;

  OracleDdl(Connection connection) {
    super(connection);
  }

  /**
   * {@code modify} can only widen a column that has values. Otherwise they are copied to a new
   * column, in one block, which stops before it drops the old column if a step fails.
   */
  @Override
  protected List<String> alterColumn(
      SqlName table, SqlName column, ColumnShape shape, boolean isText, long size) {
    String now = shape.type().toLowerCase(Locale.ROOT);
    boolean isNational = isText && now.matches("nchar|nvarchar2");
    boolean isLarge = size > (isText && !isNational ? LONGEST_VARCHAR : LONGEST_RAW);
    String sized = !isText ? "raw" : isNational ? "nvarchar2" : "varchar2";
    String large = !isText ? "blob" : isNational ? "nclob" : "clob";
    String type = isLarge ? large : "%s(%s)".formatted(sized, size);
    if (!isLarge && now.matches(isText ? "n?(char|varchar2)" : "raw")) {
      return List.of("alter table %s modify (%s %s)".formatted(table, column, type));
    }
    String alter = "alter table " + table;
    List<String> steps = new ArrayList<>();
    steps.add("%s add (latchkey_new %s)".formatted(alter, type));
    steps.add("update %s set latchkey_new = %s".formatted(table, value(column, shape, isText)));
    steps.add("%s drop column %s".formatted(alter, column));
    steps.add("%s rename column latchkey_new to %s".formatted(alter, column));
    if (!shape.rest().isEmpty()) {
      steps.add("%s modify (%s%s)".formatted(alter, column, shape.rest()));
    }
    return List.of(
        steps.stream()
            .map(step -> "execute immediate %s; ".formatted(SqlText.quoted(step, '\'')))
            .collect(Collectors.joining("", "begin ", "end")));
  }

  /** The formats of the session would cut off the time of a date. */
  private static String value(SqlName column, ColumnShape shape, boolean isText) {
    String type = shape.type().toLowerCase(Locale.ROOT);
    String text = "%s";
    if (type.equals("date")) {
      text = "to_char(%s, 'YYYY-MM-DD HH24:MI:SS')";
    } else if (type.startsWith("timestamp")) {
      text =
          "to_char(%s, 'YYYY-MM-DD HH24:MI:SS.FF9"
              + (type.contains("with time") ? "TZH:TZM')" : "')");
    } else if (type.matches("number|float|binary_(float|double)")) {
      text = "to_char(%s, 'TM9', 'NLS_NUMERIC_CHARACTERS=''.,''')";
    } else if (type.equals("json")) {
      text = "json_serialize(%s returning clob)";
    }
    String value = text.formatted(column);
    return isText || shape.isBinary()
        ? value
        : "utl_i18n.string_to_raw(%s, 'AL32UTF8')".formatted(value);
  }

  @Override
  public String dropDefault(SqlName table, SqlName column, ColumnShape shape) {
    return "alter table %s modify (%s default null)".formatted(table, column);
  }

  @Override
  public Change addBytes(SqlName table, SqlName column, int size) {
    return Change.statement(
        Change.Phase.ALTER, "alter table %s add %s raw(%s)".formatted(table, column, size));
  }

  /** A second index on the same columns is refused, but a constraint can use the first one. */
  @Override
  public List<Change> create(TableIndex index) throws SQLException {
    String constraint =
        "alter table %s add constraint %s unique (%s)"
            .formatted(index.table(), quoted(index.name()), parts(index));
    return index.isReferable()
        ? List.of(Change.statement(Change.Phase.BUILD, constraint))
        : super.create(index);
  }
}
