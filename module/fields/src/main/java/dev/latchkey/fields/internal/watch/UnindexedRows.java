package dev.latchkey.fields.internal.watch;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.internal.problem.MissingKeys;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.CiphertextEncoding;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.IdColumns;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a search as the {@link SearchRule} demands. Sends no query: {@link KnownRows} looks at
 * the rows outside of requests.
 */
final class UnindexedRows {

  private record Indexed(AttributeColumn column, IndexCoverage.Index index) {}

  private final DataSource database;
  private final Supplier<KnownRows> rows;
  private final List<Indexed> indexed = new CopyOnWriteArrayList<>();

  UnindexedRows(DataSource database, Supplier<KnownRows> rows) {
    this.database = database;
    this.rows = rows;
  }

  void add(AttributeColumn column) {
    if (column.index() != null) {
      indexed.add(indexed(column));
    }
  }

  /** Returns the index of an added column that has one. */
  IndexCoverage.Index indexOf(AttributeColumn column) {
    return indexed.stream()
        .filter(
            each ->
                each.column.table().equals(column.table())
                    && each.column.name().equals(column.name()))
        .findFirst()
        .orElseGet(() -> indexed(column))
        .index;
  }

  private Indexed indexed(AttributeColumn column) {
    AttributeColumn.Index index = requireNonNull(column.index());
    JdbcColumnSql<Object> sql =
        JdbcColumnSql.of(
                column.table(), IdColumns.of(column.id().get(0), Object.class), index.name())
            .computedFrom(column.name());
    return new Indexed(
        column,
        IndexCoverage.Index.unregistered(
            index.index().keyset(),
            new Column<>(sql, CiphertextEncoding.NONE, Route.to(database)),
            !column.declared().cipher().acceptsPlaintext()));
  }

  /** Fails if a search of an attribute is known to miss most rows. */
  void requireNone(DeclaredEncryption attribute, @Nullable String tenant) {
    for (Indexed each : indexed) {
      if (stores(each.column, attribute)) {
        rows.get()
            .refusal(each.index, tenant)
            .ifPresent(
                effect -> {
                  throw effect == SearchRule.Effect.REFUSED
                      ? refusal(attribute, each)
                      : refusalOfPlaintext(attribute, each.column);
                });
      }
    }
  }

  /** The rows of a view or a query are in the table whose ciphertexts have the same context. */
  private boolean stores(AttributeColumn column, DeclaredEncryption attribute) {
    return isOf(column, attribute)
        || (column.declared().context().equalsIgnoreCase(attribute.context())
            && indexed.stream()
                .map(Indexed::column)
                .noneMatch(each -> isOf(each, attribute) && each.mapping().isWritten()));
  }

  /** Whether a column stores an attribute. Attributes that share a column have the same name. */
  private static boolean isOf(AttributeColumn column, DeclaredEncryption attribute) {
    return column.declared().cipher().name().equals(attribute.cipher().name());
  }

  private static LatchkeyException refusalOfPlaintext(
      DeclaredEncryption attribute, AttributeColumn column) {
    return new LatchkeyException(
        "%s cannot be searched: most rows of %s are plaintext, and have no index yet"
            .formatted(attribute.attribute(), column),
        "The column refuses plaintext. If the values are genuine, set %s=accept, and follow the steps that `latchkey encrypt-column` prints. If a version without encryption still runs, begin with those steps instead: that version cannot read what this mode saves.%s"
            .formatted(
                RowProblems.modeProperty(column.declared().cipher()),
                column.declared().cipher().adviceOnOtherCode()));
  }

  private LatchkeyException refusal(DeclaredEncryption attribute, Indexed indexed) {
    AttributeColumn column = indexed.column;
    return new LatchkeyException(
        "%s cannot be searched: rows of %s have no index yet, or an index of an unknown key"
            .formatted(attribute.attribute(), column),
        rows.get().valuesMissKeys(indexed.index.direct())
            ? MissingKeys.REMEDY.toString()
            : ("Fill the indexes, after which searches work without a restart:%n%n    java -jar app.jar"
                    + " --latchkey.action=reencrypt --latchkey.keyset=%s%n%nIf their keys are in"
                    + " another store, import the keyset instead.")
                .formatted(requireNonNull(column.index()).index().keyset()));
  }
}
