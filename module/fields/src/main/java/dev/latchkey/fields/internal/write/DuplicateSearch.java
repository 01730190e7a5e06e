package dev.latchkey.fields.internal.write;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.rows.IndexProbe;
import dev.latchkey.fields.internal.schema.ColumnNeeds;
import dev.latchkey.fields.internal.schema.UniqueRule;
import dev.latchkey.internal.problem.MissingKeys;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.Questions;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for the row that one unique key would take for a duplicate of a pending row, if every row
 * had its current blind index. It sends one query in the writer's transaction, and locks nothing.
 * Two pending rows need no search, since both get the current index, which the key compares.
 */
public final class DuplicateSearch {

  private static final Logger logger = LoggerFactory.getLogger(DuplicateSearch.class);

  private final UniqueRule rule;
  private final List<AttributeColumn> columns;
  private final OtherParts others;
  private final Map<String, Boolean> ignoresCase = new ConcurrentHashMap<>();
  private volatile boolean fails;

  /** Takes the columns of {@link UniqueRule#values}. */
  public DuplicateSearch(UniqueRule rule, List<AttributeColumn> columns) {
    this.rule = rule;
    this.columns = columns;
    this.others = new OtherParts(rule, columns.get(0));
  }

  public UniqueRule rule() {
    return rule;
  }

  public List<AttributeColumn> columns() {
    return columns;
  }

  /**
   * Returns whether the database has refused the last search, so that its write was not checked.
   */
  public boolean fails() {
    return fails;
  }

  /**
   * Returns whether another row has the values of a pending row. A search that cannot be expressed,
   * or that the database refuses, finds nothing.
   *
   * @throws LatchkeyException if a row with the index of an unusable key could be the duplicate
   * @throws SQLException if the connection or the transaction has failed
   */
  boolean finds(PendingRow row, UnguardedKey key, Connection connection) throws SQLException {
    if (!row.changes(this::dependsOn)) {
      return false;
    }
    List<SoughtValue> values = new ArrayList<>();
    for (AttributeColumn each : columns) {
      Optional<Object> value = row.plaintext(SqlName.of(each.name()).name());
      if (value.isEmpty()) {
        return false;
      }
      values.add(SoughtValue.of(each, value.get(), key.withPlaintext().contains(each)));
    }
    if (ask(() -> search(values, row, connection), connection).orElse(false)) {
      return true;
    }
    for (AttributeColumn each : key.withGaps()) {
      if (ask(() -> hasUnusableIndex(each, row, connection), connection).orElse(false)) {
        throw unusableIndexes(each);
      }
    }
    return false;
  }

  /** Asks on the writer's connection, which shows the rows of its own tenant as they are now. */
  private boolean hasUnusableIndex(AttributeColumn column, PendingRow row, Connection connection)
      throws SQLException {
    AttributeColumn.Index index = requireNonNull(column.index());
    KeysetSnapshot keyset =
        column.declared().keysets().getFirst().registry().snapshot(index.index().keyset());
    Set<Long> usable =
        keyset.metadata().keys().stream()
            .map(KeyMetadata::id)
            .filter(keyset::isEnabled)
            .collect(toSet());
    List<Term> conditions = new ArrayList<>(others.conditions(row, connection));
    conditions.add(Term.of(IndexProbe.namingNoneOf(usable, index.name())));
    conditions.add(Term.of(column.name() + " is not null"));
    Term select =
        Term.format(
            "select 1 from %s where %s %s",
            Term.of(column.table()),
            Term.join(" and ", conditions),
            Term.of(Dialects.of(connection).limitUnordered(1)));
    try (PreparedStatement query = connection.prepareStatement(select.sql())) {
      select.bind(query);
      try (ResultSet other = query.executeQuery()) {
        return other.next();
      }
    }
  }

  private static LatchkeyException unusableIndexes(AttributeColumn column) {
    AttributeColumn.Index index = requireNonNull(column.index());
    return new LatchkeyException(
        "%s cannot be saved: rows of %s are indexed with a key that keyset %s lacks or has disabled"
            .formatted(column.declared().attribute(), column, index.index().keyset()),
        """
        The unique constraint cannot compare those rows with a new value, and would accept a \
        duplicate. %s. Otherwise, get the key back, or compute the indexes again:

            java -jar app.jar --latchkey.action=reencrypt --latchkey.keyset=%s

        If the values of those rows are lost for good, set their %s to null."""
            .formatted(MissingKeys.OTHER_APPLICATION, index.index().keyset(), index.name()));
  }

  /**
   * Returns whether a value that a bulk statement has written to a column is a duplicate. Only the
   * written rows show to which rows the statement applied.
   */
  boolean findsWritten(
      Object value, AttributeColumn column, UnguardedKey key, Connection connection)
      throws SQLException {
    for (PendingRow each :
        ask(() -> StoredRow.with(value, column, connection), connection).orElse(List.of())) {
      if (finds(each, key, connection)) {
        return true;
      }
    }
    return false;
  }

  private boolean dependsOn(String column) {
    return rule.dependsOn(column)
        || columns.stream()
            .anyMatch(each -> SqlName.of(each.name()).name().equalsIgnoreCase(column));
  }

  private <T> Optional<T> ask(Questions.Question<T> search, Connection connection)
      throws SQLException {
    List<SQLException> failures = new ArrayList<>();
    Questions questions = new Questions(connection);
    Optional<T> found =
        questions.ask(
            "the other rows",
            () -> {
              try {
                return search.ask();
              } catch (SQLException ex) {
                failures.add(ex);
                throw ex;
              }
            });
    for (SQLException failure : failures) {
      if (questions.hasFailedWith("40")
          || questions.hasFailedWith("08")
          || RowErrors.isTimeout(failure)) {
        throw failure;
      }
      if (!fails) {
        logger.warn(
            "Writes to {} are not checked for duplicates: Latchkey cannot compare them with {}",
            columns,
            questions.failures());
      }
    }
    fails = found.isEmpty();
    return found;
  }

  private boolean search(List<SoughtValue> values, PendingRow row, Connection connection)
      throws SQLException {
    List<Term> conditions = new ArrayList<>();
    for (SoughtValue each : values) {
      conditions.add(
          each.condition(!each.spellings().isEmpty() && lowers(each.column(), connection)));
    }
    conditions.addAll(others.conditions(row, connection));
    Term select =
        Term.format(
            "select %s from %s where %s",
            Term.of(
                values.stream().flatMap(SoughtValue::columns).distinct().collect(joining(", "))),
            Term.of(columns.get(0).table()),
            Term.join(" and ", conditions));
    try (PreparedStatement query = connection.prepareStatement(select.sql())) {
      select.bind(query);
      try (ResultSet other = query.executeQuery()) {
        while (other.next()) {
          if (hasAll(values, other)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  private static boolean hasAll(List<SoughtValue> values, ResultSet row) throws SQLException {
    for (SoughtValue each : values) {
      if (!each.isIn(row)) {
        return false;
      }
    }
    return true;
  }

  /** A collation that ignores case needs no function, and then its database index serves. */
  private boolean lowers(AttributeColumn column, Connection connection) throws SQLException {
    ColumnNeeds.Index index = requireNonNull(ColumnNeeds.of(column).index());
    if (!index.isOfText() || !index.foldsCase()) {
      return false;
    }
    Boolean known = ignoresCase.get(column.name());
    if (known == null) {
      known =
          Dialects.of(connection)
              .findsByParameter(SqlName.of(column.table()), SqlName.of(column.name()), "a", "A");
      ignoresCase.put(column.name(), known);
    }
    return !known;
  }

  /** Returns the error for a duplicate, as the database reports it. It has no value. */
  SQLException violation(Connection connection) throws SQLException {
    return Dialects.of(connection)
        .duplicate(
            "Another row has the same %s: duplicate key for the unique constraint \"%s\""
                .formatted(
                    columns.stream()
                        .map(each -> each.declared().attribute())
                        .collect(joining(" and ")),
                    rule.name()));
  }
}
