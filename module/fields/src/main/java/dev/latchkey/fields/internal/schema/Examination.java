package dev.latchkey.fields.internal.schema;

import static java.util.Objects.requireNonNull;

import dev.latchkey.fields.internal.mapping.ColumnDefinition;
import dev.latchkey.fields.internal.schema.Finding.Weight;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.ddl.Ddl;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.Questions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The catalog of a table while it is judged, and the findings so far. */
final class Examination {

  /**
   * An encrypted column that exists.
   *
   * @param index the column of its blind index; null if it has none, or if that is missing
   * @param next the same for the next column of that index
   */
  record Column(
      ColumnNeeds needs,
      ColumnDefinition value,
      @Nullable ColumnDefinition index,
      @Nullable ColumnDefinition next) {

    /** The column's name without quotes, in the table that stores the column. */
    String name() {
      return value.entry().storedName().name();
    }

    boolean isIndexed() {
      return needs.index() != null;
    }

    /** The name of the index column, in the table that stores the column. */
    SqlName indexName() {
      return index == null
          ? SqlName.of(requireNonNull(needs.index()).name())
          : index.entry().storedName();
    }

    /** The name of the next column, in the table that stores the column. */
    SqlName nextName() {
      return next == null
          ? SqlName.of(requireNonNull(needs.nextColumn()))
          : next.entry().storedName();
    }

    /** The columns of its blind index that exist. */
    List<ColumnDefinition> indexColumns() {
      return Stream.concat(Stream.ofNullable(index), Stream.ofNullable(next)).toList();
    }

    /** Whether the application encrypts although step 1 has not run, as for a new table. */
    boolean isEarly() {
      return index == null && needs.isEncrypting();
    }

    static boolean storesIndexes(@Nullable ColumnDefinition column) {
      return column != null && column.isBinary() && column.fits(StoredForm.INDEX_SIZE);
    }

    boolean cannotStoreIndex() {
      return isIndexed() && !storesIndexes(index);
    }

    /** The weight of what fails every encrypting write. In WRITE, there is time to correct it. */
    Weight failing() {
      return needs.isEncrypting() ? Weight.FATAL : Weight.BLOCKS;
    }
  }

  /** A rule that reads the catalog. */
  interface Rule {
    void judge(Column column) throws SQLException;
  }

  private final Connection connection;
  private final Ddl ddl;
  private final Map<ColumnNeeds, Questions> questions = new LinkedHashMap<>();
  private final List<Column> columns = new ArrayList<>();
  private final List<Finding> findings = new ArrayList<>();
  private @Nullable List<TableIndex> indexes;

  private Examination(Connection connection, Ddl ddl) {
    this.connection = connection;
    this.ddl = ddl;
  }

  /** Reads the columns and indexes. A column that does not exist is left out. */
  static Examination of(List<ColumnNeeds> needs, Connection connection) throws SQLException {
    Examination table = new Examination(connection, Dialects.ddl(connection));
    for (ColumnNeeds each : needs) {
      Questions questions = new Questions(connection);
      table.questions.put(each, questions);
      questions.ask("its definition", () -> find(each, connection)).ifPresent(table.columns::add);
    }
    table.ask(
        "its unique keys",
        column -> {
          if (table.indexes == null && column.value.entry().unresolved() == null) {
            table.indexes = column.value.entry().indexes();
          }
        });
    return table;
  }

  private static @Nullable Column find(ColumnNeeds needs, Connection connection)
      throws SQLException {
    ColumnDefinition value = find(needs.table(), needs.name(), connection);
    ColumnNeeds.Index index = needs.index();
    return value == null
        ? null
        : new Column(
            needs,
            value,
            find(needs.table(), index == null ? null : index.name(), connection),
            find(needs.table(), needs.nextColumn(), connection));
  }

  private static @Nullable ColumnDefinition find(
      String table, @Nullable String column, Connection connection) throws SQLException {
    return column == null ? null : ColumnDefinition.find(connection, table, column).orElse(null);
  }

  /** Applies a rule to each column. */
  void ask(String subject, Rule rule) throws SQLException {
    for (Column column : columns) {
      ask(column, subject, rule);
    }
  }

  /** Applies a rule to one column. If it fails, its subject is reported as unknown. */
  void ask(Column column, String subject, Rule rule) throws SQLException {
    var _ =
        requireNonNull(questions.get(column.needs))
            .ask(
                subject,
                () -> {
                  rule.judge(column);
                  return true;
                });
  }

  void add(Finding finding) {
    findings.add(finding);
  }

  void add(Column column, Weight weight, String text) {
    add(Finding.of(column.needs, weight, text));
  }

  /** The findings, followed by what is unknown. */
  List<Finding> findings() {
    List<Finding> all = new ArrayList<>(findings);
    questions.forEach(
        (column, asked) -> {
          if (!asked.failures().isEmpty()) {
            all.add(
                Finding.of(
                    column,
                    column.isEncrypting() ? Weight.CAVEAT : Weight.PROBLEM,
                    ("Column %s is not fully checked. Latchkey cannot read %s. Check the"
                            + " privileges of the database user")
                        .formatted(column, asked.failures())));
          }
        });
    return List.copyOf(all);
  }

  List<Column> columns() {
    return columns;
  }

  boolean knowsIndexes() {
    return indexes != null;
  }

  List<TableIndex> indexes() {
    return indexes == null ? List.of() : indexes;
  }

  Connection connection() {
    return connection;
  }

  Ddl ddl() {
    return ddl;
  }
}
