package dev.latchkey.fields.internal.write;

import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.sql.internal.catalog.CatalogEntry;
import dev.latchkey.sql.internal.catalog.ColumnShape;
import dev.latchkey.sql.internal.catalog.Dialect;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.Trigger;
import dev.latchkey.sql.internal.catalog.Trigger.Effect;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.Questions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the facts of a column on one connection. What it cannot find out stays unknown. */
final class WriteFactsReader {

  private final ColumnNeeds column;
  private final SqlName table;
  private final Dialect dialect;
  private final Ddl ddl;
  private final Questions questions;

  WriteFactsReader(ColumnNeeds column, Connection connection) throws SQLException {
    this.column = column;
    this.table = SqlName.of(column.table());
    this.dialect = Dialects.of(connection);
    this.ddl = Dialects.ddl(connection);
    this.questions = new Questions(connection);
  }

  Questions questions() {
    return questions;
  }

  /** Whether {@link #read} would change which rows the current transaction sees. */
  boolean disturbsTransaction() throws SQLException {
    return dialect.catalogTakesSnapshot();
  }

  /** Reads the catalog. */
  WriteFacts read() throws SQLException {
    Optional<WriteFacts.Type> type = questions.ask("its type", this::type);
    boolean isMissing = type.isEmpty() && questions.failures().isEmpty();
    if (type.isEmpty() && !isMissing) {
      type = describedType();
    }
    Optional<Map<Trigger, Effect>> triggers =
        questions.ask("its triggers", () -> entry(column.name()).triggers());
    boolean isRowAssigned = questions.ask("its triggers", this::isRowAssigned).orElse(true);
    return new WriteFacts(
        column,
        type.orElse(null),
        triggers.orElse(Map.of()),
        questions.failures().isEmpty() && !isRowAssigned,
        isMissing || isReadable(),
        !questions
            .ask("the tables of other schemas", () -> dialect.hasNamesakes(table))
            .orElse(true));
  }

  /** Takes the type from a query without rows, which leaves a transaction as it is. */
  WriteFacts glance() throws SQLException {
    return new WriteFacts(
        column,
        describedType().orElse(null),
        Map.of(),
        /* isComplete= */ false,
        isReadable(),
        /* isOnlyTable= */ false);
  }

  private WriteFacts.@Nullable Type type() throws SQLException {
    CatalogEntry entry = entry(column.name());
    ColumnShape shape = entry.shape();
    return shape == null
        ? null
        : type(
            shape,
            shape.hasDefault()
                ? List.of(ddl.dropDefault(table, SqlName.of(column.name()), shape))
                : List.of());
  }

  private Optional<WriteFacts.Type> describedType() throws SQLException {
    return questions.ask(
        "its type", () -> type(dialect.describe(table, SqlName.of(column.name())), List.of()));
  }

  private WriteFacts.Type type(ColumnShape shape, List<String> dropDefault) {
    return new WriteFacts.Type(
        shape, ColumnDefinition.stores(shape, dialect, column.form()), dropDefault);
  }

  /** Whether a trigger assigns a column to which the ciphertexts are bound. */
  private boolean isRowAssigned() throws SQLException {
    for (String name : column.boundTo()) {
      if (entry(name).triggers().values().stream().anyMatch(it -> it != Effect.UNKNOWN)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether the column can be read. Only a refusal by the database excuses a write from its
   * read-back.
   */
  private boolean isReadable() throws SQLException {
    List<String> read =
        Stream.of(List.of(column.name()), column.boundTo(), column.id())
            .flatMap(List::stream)
            .distinct()
            .toList();
    return questions.ask("its privileges", () -> dialect.mayRead(table, read)).orElse(true);
  }

  private CatalogEntry entry(String name) throws SQLException {
    return CatalogEntry.of(dialect, column.table(), name);
  }
}
