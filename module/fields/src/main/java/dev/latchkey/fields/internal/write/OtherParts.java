package dev.latchkey.fields.internal.write;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.schema.UniqueRule;
import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Compares stored rows with a pending row in the parts of a unique key that are not encrypted, and
 * in its condition. The database evaluates the key's own expressions for both rows.
 */
final class OtherParts {

  /** A default that is the same for every row, and whose evaluation changes nothing. */
  private static final Pattern CONSTANT =
      Pattern.compile(
          "(?i)\\(*(-?[0-9.]+|true|false|[bn]?'([^']|'')*+'|null)(::[\\w .\"]+(\\([0-9, ]+\\))?)?\\)*");

  private final UniqueRule rule;
  private final AttributeColumn column;
  private volatile @Nullable Map<String, Optional<String>> defaults;

  /** Takes one of the encrypted columns of the key. */
  OtherParts(UniqueRule rule, AttributeColumn column) {
    this.rule = rule;
    this.column = column;
  }

  /**
   * Returns the conditions for another row that agrees with the pending row.
   *
   * @throws SQLFeatureNotSupportedException if only the write itself computes one of the columns
   */
  List<Term> conditions(PendingRow row, Connection connection) throws SQLException {
    List<Term> conditions = new ArrayList<>();
    row.id().ifPresent(id -> conditions.add(Term.format("not (%s)", having(id))));
    for (String each : rule.others()) {
      Term stored = Term.of("(" + each + ")");
      Term pending =
          each.matches(SqlName.PART)
              ? valueOf(each, row, connection)
              : evaluated(each, row, connection);
      conditions.add(
          rule.nullsAreEqual()
              ? Term.format(
                  "(%s = %s or %s is null and %s is null)", stored, pending, stored, pending)
              : Term.format("%s = %s", stored, pending));
    }
    String filter = rule.filter();
    if (filter != null) {
      Term holds = evaluated("case when %s then 1 end".formatted(filter), row, connection);
      conditions.add(Term.format("(%s) and %s = 1", Term.of(filter), holds));
    }
    return conditions;
  }

  private static Term having(ReadBack.Key id) {
    List<Term> parts = new ArrayList<>();
    for (int i = 0; i < id.columns().size(); i++) {
      int part = i;
      parts.add(
          Term.of(
              id.columns().get(part) + " = ?",
              (query, position) -> id.binder().bind(query, position, part, id.values().get(part))));
    }
    return Term.join(" and ", parts);
  }

  /** The empty half of the union gives the values the types and collations of their columns. */
  private Term evaluated(String expression, PendingRow row, Connection connection)
      throws SQLException {
    List<Term> names = new ArrayList<>();
    List<Term> values = new ArrayList<>();
    for (String each : defaults(connection).keySet()) {
      if (Sql.mayName(expression, each)) {
        String name = Dialects.ddl(connection).quoted(each);
        names.add(Term.of(name));
        values.add(valueOf(name, row, connection));
      }
    }
    Term pending = Term.join(", ", values);
    return names.isEmpty()
        ? Term.of("(" + expression + ")")
        : Term.format(
            "(select %s from (select %s from %s where 1 = 0 union all %s) lk_pending)",
            Term.of(expression),
            Term.join(", ", names),
            Term.of(column.table()),
            new Term(Dialects.of(connection).selectRow(pending.sql()), pending.parameters()));
  }

  private Term valueOf(String name, PendingRow row, Connection connection) throws SQLException {
    String bare = SqlName.of(name).name();
    Optional<Term> written = row.written(bare);
    if (written.isPresent()) {
      return written.get();
    }
    if (!row.isNew()) {
      return Term.format(
          "(select %s from %s where %s)",
          Term.of(name), Term.of(column.table()), having(row.id().orElseThrow()));
    }
    String fallback = defaults(connection).getOrDefault(bare, Optional.empty()).orElse("null");
    if (!CONSTANT.matcher(fallback).matches()) {
      throw new SQLFeatureNotSupportedException("The database computes " + name, "0A000");
    }
    return Term.of(fallback);
  }

  private Map<String, Optional<String>> defaults(Connection connection) throws SQLException {
    Map<String, Optional<String>> known = defaults;
    if (known == null) {
      known = CatalogEntry.of(Dialects.of(connection), column.table(), column.name()).defaults();
      defaults = known;
    }
    return known;
  }
}
