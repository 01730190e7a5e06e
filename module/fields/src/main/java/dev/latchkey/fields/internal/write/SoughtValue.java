package dev.latchkey.fields.internal.write;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.value.FormerCipher;
import dev.latchkey.fields.internal.value.PlaintextSpellings;
import dev.latchkey.sql.internal.catalog.SqlName;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A value of an encrypted column, in each form in which another row can have it.
 *
 * @param indexes its blind indexes with all keys and normalizations
 * @param spellings its plaintexts; empty if no plaintext is to be sent
 */
record SoughtValue(
    AttributeColumn column, Object value, List<byte[]> indexes, List<Object> spellings) {

  static SoughtValue of(AttributeColumn column, Object value, boolean amongPlaintext) {
    return new SoughtValue(
        column,
        value,
        requireNonNull(column.index()).index().of(value),
        amongPlaintext ? spellings(column, value) : List.of());
  }

  private static List<Object> spellings(AttributeColumn column, Object value) {
    FormerCipher converter = column.declared().cipher().former();
    if (converter != null) {
      return textOf(converter, value);
    }
    PlaintextSpellings spellings = PlaintextSpellings.of(column.declared().cipher(), column.form());
    if (spellings == null) {
      return List.of();
    }
    Stream<Object> forms =
        value instanceof String text
            ? Stream.of(text, requireNonNull(column.index()).normalization().apply(text))
            : Stream.of(value);
    return forms
        .flatMap(each -> spellings.of(each).stream())
        .filter(Objects::nonNull)
        .map(Objects::requireNonNull)
        .distinct()
        .toList();
  }

  /** The write itself does not need the converter, which may be able to decrypt only. */
  private static List<Object> textOf(FormerCipher converter, Object value) {
    try {
      return Stream.<Object>ofNullable(converter.toSearch(value)).toList();
    } catch (RuntimeException ex) {
      return List.of();
    }
  }

  /**
   * Returns the condition for the rows that may have the value.
   *
   * @param lowers whether to compare plaintext in lower case. The database then finds its way only
   *     by the missing blind index, and so reads no row that has one
   */
  Term condition(boolean lowers) {
    List<Term> forms = new ArrayList<>(List.of(among(index().name(), "%s", indexes)));
    if (!spellings.isEmpty()) {
      forms.add(
          lowers
              ? Term.format(
                  "(%s is null and %s)",
                  Term.of(index().name()), among(column.name(), "lower(%s)", spellings))
              : among(column.name(), "%s", spellings));
    }
    return Term.format("(%s)", Term.join(" or ", forms));
  }

  private static Term among(String column, String function, List<?> values) {
    List<Term> marks =
        values.stream()
            .map(it -> Term.of(function.formatted("?"), (query, at) -> query.setObject(at, it)))
            .toList();
    return Term.format("%s in (%s)", Term.of(function.formatted(column)), Term.join(", ", marks));
  }

  /** Returns the columns that {@link #isIn} reads. */
  Stream<String> columns() {
    return Stream.concat(column.columns(), Stream.of(index().name()));
  }

  /** Returns whether a row has the value. A collation may find more rows than the index does. */
  boolean isIn(ResultSet row) throws SQLException {
    byte[] stored = row.getBytes(SqlName.of(index().name()).name());
    if (indexes.stream().anyMatch(each -> Arrays.equals(each, stored))) {
      return true;
    }
    Object plaintext = spellings.isEmpty() ? null : column.plaintext(row);
    return plaintext != null
        && Arrays.equals(index().index().toStore(plaintext), index().index().toStore(value));
  }

  private AttributeColumn.Index index() {
    return requireNonNull(column.index());
  }
}
