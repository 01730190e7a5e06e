package dev.latchkey.sql.internal.catalog;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A database index or a unique key, with everything that is needed to create it again.
 *
 * @param name without quotes
 * @param filter the condition of a partial index; null if it covers all rows
 */
public record TableIndex(
    String name,
    SqlName table,
    Kind kind,
    List<Part> parts,
    @Nullable String filter,
    Options options,
    State state) {

  /** What an index enforces, and which statement declares it. */
  public enum Kind {
    INDEX,
    UNIQUE_INDEX,
    UNIQUE_CONSTRAINT,
    EXCLUSION
  }

  /** Whether an index works, and whether statements may replace it. */
  public enum State {
    REPLACEABLE,
    /** The index identifies rows, belongs to a parent table, or is not described completely. */
    FIXED,
    /** The build of the index has failed or is still running. */
    INVALID
  }

  /**
   * A column or an expression of an index. The clauses are empty or begin with a space.
   *
   * @param expression as SQL has it, with quotes
   * @param prefix how many characters are indexed; 0 for all
   * @param comparison its collation and operator class
   * @param operator how an exclusion constraint compares it
   */
  public record Part(
      String expression, long prefix, String comparison, String order, String operator) {

    public static Part of(String expression) {
      return new Part(expression, 0, "", "", "");
    }

    /** This part for an expression of another type, to which no prefix or collation applies. */
    public Part over(String other) {
      return new Part(other, 0, "", order, operator);
    }

    public Part withPrefix(long length) {
      return new Part(expression, length, comparison, order, operator);
    }

    /** The expression for what is indexed, which may be only a prefix. */
    public String value() {
      return prefix == 0 ? expression : "left(%s, %s)".formatted(expression, prefix);
    }

    /** The name of its column without quotes; null for an expression. */
    public @Nullable String column() {
      return expression.matches(SqlName.PART) ? SqlName.of(expression).name() : null;
    }
  }

  /**
   * The other properties of an index. The clauses are empty or begin with a space.
   *
   * @param method the access method; empty for a B-tree
   * @param included the clause for columns that are stored but not compared
   * @param storage the clauses for storage parameters, comment and visibility
   * @param timing the clause of a deferrable constraint
   */
  public record Options(
      String method,
      String included,
      boolean nullsAreEqual,
      String storage,
      String tablespace,
      String timing) {

    public static final Options NONE = of("", "");

    public static Options of(String method, String storage) {
      return new Options(method, "", false, storage, "", "");
    }
  }

  /** An index of whole columns, without options. */
  public static TableIndex of(String name, SqlName table, Kind kind, List<String> columns) {
    return new TableIndex(
        name,
        table,
        kind,
        columns.stream().map(Part::of).toList(),
        null,
        Options.NONE,
        State.REPLACEABLE);
  }

  /** Joins the rows of a catalog, each of which describes an index with one of its parts. */
  public static List<TableIndex> joined(List<TableIndex> rows) {
    Map<List<String>, TableIndex> indexes = new LinkedHashMap<>();
    for (TableIndex row : rows) {
      indexes.merge(
          List.of(row.table.text(), row.name),
          row,
          (first, next) ->
              first.withParts(Stream.concat(first.parts.stream(), next.parts.stream()).toList()));
    }
    return List.copyOf(indexes.values());
  }

  public boolean isUnique() {
    return kind != Kind.INDEX;
  }

  /** Whether a part of the index is a column, or is computed from that column. */
  public boolean covers(String column) {
    return parts.stream().anyMatch(part -> CatalogExpressions.reads(part.expression, column));
  }

  /**
   * Whether the index is unique over all rows and has no expression, as the target of a foreign key
   * is.
   */
  public boolean isReferable() {
    return isUnique()
        && kind != Kind.EXCLUSION
        && filter == null
        && parts.stream().allMatch(part -> part.column() != null);
  }

  public TableIndex named(String other) {
    return new TableIndex(other, table, kind, parts, filter, options, state);
  }

  public TableIndex as(Kind other) {
    return new TableIndex(name, table, other, parts, filter, options, state);
  }

  public TableIndex in(State other) {
    return new TableIndex(name, table, kind, parts, filter, options, other);
  }

  public TableIndex withParts(List<Part> others) {
    return new TableIndex(name, table, kind, others, filter, options, state);
  }

  public TableIndex where(@Nullable String condition) {
    return new TableIndex(name, table, kind, parts, condition, options, state);
  }
}
