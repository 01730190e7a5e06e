package dev.latchkey.fields.table.internal;

import dev.latchkey.fields.table.internal.ColumnShape.Kind;
import dev.latchkey.fields.value.internal.StoredForm;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A column of MySQL or MariaDB, which cut a value off unless the session's mode is strict. */
record MySqlCatalog(Connection connection, String table, String column) implements Catalog {

  /** All {@code varchar} columns of a table share 65,535 bytes. */
  private static final long LONGEST_VARCHAR = 2_000;

  private static final long TEXT_BYTES = 65_535;

  private static final Map<String, Long> BYTES_BY_PREFIX =
      Map.of("tiny", 255L, "", TEXT_BYTES, "medium", 16_777_215L, "long", ColumnShape.UNLIMITED);

  private static final Pattern SIZED = Pattern.compile("(var)?(char|binary)\\((\\d+)\\).*");
  private static final Pattern LARGE = Pattern.compile("(tiny|medium|long|)(text|blob)\\b.*");
  private static final Pattern CONSTRAINT =
      Pattern.compile("\\s*CONSTRAINT (.+?) CHECK (\\(.*\\)),?");
  private static final Pattern LITERAL = Pattern.compile("'(?:[^'\\\\]++|\\\\.|'')*+'");
  private static final Pattern NAME = Pattern.compile("[`\"]([^`\"]+)[`\"]");
  private static final Pattern INLINE = Pattern.compile(".* CHECK (\\(.*\\)),?");

  @Override
  public Optional<ColumnShape> shape() throws SQLException {
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("show full columns from " + table)) {
      while (row.next()) {
        if (row.getString("Field").equalsIgnoreCase(SqlNames.unquoted(column))) {
          return Optional.of(shape(row));
        }
      }
      return Optional.empty();
    } catch (SQLException ex) {
      if ("42S02".equals(ex.getSQLState())) {
        return Optional.empty();
      }
      throw ex;
    }
  }

  @Override
  public Optional<Location> location() throws SQLException {
    String[] parts = table.split("\\.", 2);
    String database = parts.length > 1 ? SqlNames.unquoted(parts[0]) : connection.getCatalog();
    String name = SqlNames.unquoted(parts[parts.length - 1]);
    return Optional.of(new Location(database, null, name, SqlNames.unquoted(column)));
  }

  private static ColumnShape shape(ResultSet row) throws SQLException {
    String type = row.getString("Type").toLowerCase(Locale.ROOT);
    String collation = String.valueOf(row.getString("Collation"));
    Matcher sized = SIZED.matcher(type);
    Matcher large = LARGE.matcher(type);
    Kind kind;
    long room = ColumnShape.UNLIMITED;
    if (sized.matches()) {
      boolean isPadded = sized.group(1) == null;
      kind = sized.group(2).equals("char") ? Kind.TEXT : isPadded ? Kind.PADDED_BYTES : Kind.BYTES;
      room = Long.parseLong(sized.group(3));
    } else if (large.matches()) {
      kind = large.group(2).equals("text") ? Kind.TEXT : Kind.BYTES;
      int width = collation.startsWith("utf32") ? 4 : collation.matches("(ucs2|utf16).*") ? 2 : 1;
      room = BYTES_BY_PREFIX.getOrDefault(large.group(1), TEXT_BYTES) / width;
    } else {
      kind = type.matches("(json|set).*") ? Kind.DOCUMENT : Kind.SCALAR;
    }
    String comment = row.getString("Comment");
    String rest =
        (collation.equals("null") ? "" : " collate " + collation)
            + (row.getString("Null").equals("NO") ? " not null" : "")
            + (comment.isEmpty() ? "" : " comment " + literal(comment));
    return new ColumnShape(kind, type, room, row.getString("Default") != null, rest);
  }

  private static String literal(String text) {
    return SqlNames.quoted(text.replace("\\", "\\\\").replaceAll("\\p{Cntrl}", " "), '\'');
  }

  /** A check in the column's own definition has no name: redefining the column drops it. */
  @Override
  public List<Check> checks() throws SQLException {
    List<Check> checks = new ArrayList<>();
    try (Statement query = connection.createStatement();
        ResultSet row = query.executeQuery("show create table " + table)) {
      for (String line : row.next() ? row.getString(2).lines().toList() : List.<String>of()) {
        Matcher named = CONSTRAINT.matcher(line);
        Matcher inline = INLINE.matcher(line);
        if (named.matches()) {
          if (namesOnlyThisColumn(named.group(2))) {
            checks.add(
                new Check(
                    named.group(2),
                    "alter table %s drop constraint %s".formatted(table, named.group(1))));
          }
        } else if (inline.matches() && namesOnlyThisColumn(inline.group(1))) {
          checks.add(new Check(inline.group(1), ""));
        }
      }
    }
    return checks;
  }

  private boolean namesOnlyThisColumn(String condition) {
    List<String> names =
        NAME.matcher(LITERAL.matcher(condition).replaceAll(""))
            .results()
            .map(name -> name.group(1))
            .toList();
    return !names.isEmpty() && names.stream().allMatch(SqlNames.unquoted(column)::equalsIgnoreCase);
  }

  /** {@code modify} resets whatever it does not repeat. */
  @Override
  public String alter(ColumnShape shape, StoredForm form, long size) {
    boolean isText = form == StoredForm.TEXT;
    String type =
        size <= LONGEST_VARCHAR
            ? "%s(%s)".formatted(isText ? "varchar" : "varbinary", size)
            : (size <= TEXT_BYTES ? "" : "long") + (isText ? "text" : "blob");
    return "alter table %s modify %s %s%s"
        .formatted(
            table,
            column,
            type,
            isText ? shape.rest() : shape.rest().replaceFirst("^ collate \\w+", ""));
  }

  @Override
  public boolean truncates() {
    return true;
  }
}
