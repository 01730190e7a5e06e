package dev.latchkey.fields.internal.schema;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.schema.Examination.Column;
import dev.latchkey.sql.internal.catalog.CatalogExpressions;
import dev.latchkey.sql.internal.catalog.Dialect.Generated;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.catalog.TableIndex.Part;
import dev.latchkey.sql.internal.syntax.Sql;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Translates a unique key over values into the same key over their blind indexes. */
record KeyTranslation(List<Column> columns, List<Generated> generated, boolean allowsExpressions) {

  /** The function {@code left} as PostgreSQL prints it: in quotes, since its name is a keyword. */
  private static final String QUOTED_LEFT = "\"left\"";

  static KeyTranslation of(Examination table) throws SQLException {
    return new KeyTranslation(
        table.columns(),
        table.columns().get(0).value().entry().generatedColumns(),
        table.ddl().indexesExpressions());
  }

  /** The encrypted columns on whose values a key depends. */
  List<Column> valuesIn(TableIndex key) {
    List<String> expressions =
        Stream.concat(key.parts().stream().map(Part::expression), Stream.ofNullable(key.filter()))
            .toList();
    return columns.stream()
        .filter(column -> expressions.stream().anyMatch(each -> reads(each, column)))
        .toList();
  }

  /** Whether a key applies one of these functions or types to a column. */
  boolean applies(TableIndex key, Column column, String... names) {
    return key.parts().stream()
        .map(Part::expression)
        .filter(each -> reads(each, column))
        .flatMap(each -> Sql.read(inlined(each)).stream())
        .flatMap(Sql::all)
        .anyMatch(token -> token.is(names));
  }

  /** Whether an expression of a key takes only the beginning of a column. */
  boolean cuts(TableIndex key, Column column) {
    return applies(key, column, "left", QUOTED_LEFT);
  }

  /**
   * Translates a key to blind indexes, with all its other parts and options; empty if blind indexes
   * cannot express it.
   */
  Optional<TableIndex> onIndexes(TableIndex key) {
    String filter = key.filter();
    if (filter != null && readsAny(filter)) {
      return Optional.empty();
    }
    Set<Part> parts = new LinkedHashSet<>();
    for (Part part : key.parts()) {
      Optional<Part> moved = readsAny(part.expression()) ? translate(part) : Optional.of(part);
      if (moved.isEmpty()) {
        return Optional.empty();
      }
      if (parts.stream()
          .noneMatch(
              each ->
                  each.column() != null
                      && requireNonNull(each.column()).equalsIgnoreCase(moved.get().column()))) {
        parts.add(moved.get());
      }
    }
    return Optional.of(key.withParts(List.copyOf(parts)));
  }

  /** Describes what a translated key no longer enforces. Each sentence begins with a period. */
  String differences(TableIndex key) {
    StringBuilder text = new StringBuilder();
    for (Column column : valuesIn(key)) {
      List<Part> parts =
          key.parts().stream().filter(part -> reads(part.expression(), column)).toList();
      if (cuts(key, column)
          || parts.stream()
              .anyMatch(part -> part.prefix() > 0 && part.prefix() < column.needs().length())) {
        text.append(
            ". It then compares all of %s, and no longer only its prefix".formatted(column.name()));
      }
      if (applies(key, column, "trim", "btrim", "ltrim", "rtrim")) {
        text.append(
            ". It then no longer ignores leading and trailing spaces, so trim %s in the application"
                .formatted(column.name()));
      }
      if (applies(key, column, "collate")
          || parts.stream().anyMatch(part -> part.comparison().startsWith(" collate"))) {
        text.append(". Its own collation then no longer applies to ").append(column.name());
      }
    }
    return text.toString();
  }

  private Optional<Part> translate(Part part) {
    return Sql.read(inlined(part.expression()))
        .filter(sql -> List.of("", " with =", " with <>").contains(part.operator()))
        .flatMap(this::translate)
        .map(part::over)
        .filter(moved -> allowsExpressions || moved.column() != null);
  }

  /** Translates a value, a function that normalizes or hashes it, and a choice of it or null. */
  private Optional<String> translate(Sql expression) {
    Sql sql = expression.withoutCasts();
    if (sql.only().is("null")) {
      return Optional.of("null");
    }
    List<Sql> arguments = sql.inside(1).split(",");
    Sql first = arguments.get(0);
    if (sql.isCallOf(
        "lower",
        "upper",
        "lcase",
        "ucase",
        "casefold",
        "left",
        QUOTED_LEFT,
        "md5",
        "sha2",
        "sha256",
        "unhex")) {
      return translate(first);
    }
    if (sql.isCallOf("trim", "btrim", "ltrim", "rtrim") && arguments.size() == 1) {
      return translate(first.at(1).is("from") ? first.from(2) : first);
    }
    if (sql.isCallOf("if") && arguments.size() == 3) {
      return choice(first, arguments.get(1), translate(arguments.get(2)));
    }
    if (sql.at(0).is("case") && sql.at(1).is("when") && sql.last().is("end")) {
      List<Sql> branches = sql.before(sql.size() - 1).from(2).split("when", "then", "else");
      return branches.size() < 2 || branches.size() > 3
          ? Optional.empty()
          : choice(
              branches.get(0),
              branches.get(1),
              branches.size() == 2 ? Optional.of("null") : translate(branches.get(2)));
    }
    return columns.stream()
        .filter(column -> column.isIndexed() && sql.only().isNamed(column.name()))
        .map(column -> column.indexName().text())
        .findFirst();
  }

  private Optional<String> choice(Sql condition, Sql then, Optional<String> otherwise) {
    return translate(then)
        .filter(value -> !readsAny(condition.toString()))
        .flatMap(
            value ->
                otherwise.map(
                    other ->
                        "(case when %s then %s else %s end)".formatted(condition, value, other)));
  }

  private boolean readsAny(String expression) {
    return columns.stream().anyMatch(column -> reads(expression, column));
  }

  private boolean reads(String expression, Column column) {
    return CatalogExpressions.reads(inlined(expression), column.name());
  }

  /** Replaces generated columns with their expressions, which may name only earlier ones. */
  String inlined(String expression) {
    String text = expression;
    for (var each : generated.reversed()) {
      text = CatalogExpressions.replaced(text, each.name(), "(" + each.expression() + ")");
    }
    return text;
  }
}
