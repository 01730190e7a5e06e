package dev.latchkey.fields.internal.rows;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.value.CiphertextCondition;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a few rows of a column, to notice at startup what has changed since they were saved. */
public final class RowSample {

  private static final Logger logger = LoggerFactory.getLogger(RowSample.class);

  private static final int FEW = 5;

  /** How many rows are read if none of the first few opens. */
  private static final int MORE = 200;

  /** Limits a sample of large values, since a driver keeps the whole result in memory. */
  private static final int MOST_BYTES = 8 << 20;

  /** The timeout of the query. */
  private static final int TIMEOUT_SECONDS = 2;

  private final AttributeColumn column;
  private final boolean hasTenants;
  private int read;
  private int longest = 1;
  private int opened;
  private int unopened;
  private int unreadable;
  private int ofUnknownKeys;
  private @Nullable String problem;

  private RowSample(AttributeColumn column, boolean hasTenants) {
    this.hasTenants = hasTenants;
    this.column = column;
  }

  /**
   * Samples a column.
   *
   * @param among how many rows of the table to search for values; 0 for all
   * @param hasTenants whether a former converter may need a tenant, which this thread lacks
   * @throws LatchkeyException if there are rows whose key is enabled, and none of them opens
   */
  public static void check(
      AttributeColumn column, int among, boolean hasTenants, Connection connection)
      throws SQLException {

    RowSample first = of(column, Filter.ALL, FEW, among, hasTenants, connection);
    RowSample sample = first;
    if (first.opened == 0 && first.read == FEW) {
      Filter ciphertexts =
          CiphertextCondition.of(column.name(), column.form(), Dialects.of(connection));
      sample =
          of(
              column,
              column.form() == StoredForm.TEXT ? ciphertexts : Filter.ALL,
              Math.clamp(MOST_BYTES / first.longest, FEW, MORE),
              among,
              hasTenants,
              connection);
    }
    if (sample.opened == 0 && sample.unopened > 0) {
      throw sample.refusal();
    }
    if (sample.opened == 0
        && sample.ofUnknownKeys > 0
        && !column.declared().keysets().get(0).registry().problemsAreListed()) {
      logger.warn(
          "Column {} was written with other keys: none of {} sampled rows decrypts, and their"
              + " writer cannot read what this application saves. If the keys are in another"
              + " store, stop, and import them with import-from. If this is a test with keys in"
              + " memory, give it a database that only tests use, and set"
              + " latchkey.store.memory.same-keys=true",
          column,
          sample.ofUnknownKeys);
    }
    if (first.problem != null) {
      logger.warn(
          "{} of {} sampled rows of {} cannot be read: {}",
          first.unreadable,
          first.read,
          column,
          first.problem);
    }
  }

  /** Whether the first rows of a table have a value, so that a sample needs keys. */
  public static boolean hasValues(AttributeColumn column, int among, Connection connection)
      throws SQLException {
    return matches(column, Filter.ALL, among, connection) > 0;
  }

  /** How many of the first rows meet a condition. A query for more of them could read the table. */
  private static int matches(
      AttributeColumn column, Filter condition, int among, Connection connection)
      throws SQLException {
    AtomicInteger found = new AtomicInteger();
    String sql =
        "select case when %s is not null%s then 1 else 0 end from %s"
            .formatted(column.name(), condition.appended(), column.table());
    new RowQueries(connection)
        .first(
            sql,
            condition.parameters(),
            among,
            TIMEOUT_SECONDS,
            row -> found.addAndGet(row.getInt(1)));
    return found.get();
  }

  private static RowSample of(
      AttributeColumn column,
      Filter condition,
      int wanted,
      int among,
      boolean hasTenants,
      Connection connection)
      throws SQLException {
    RowSample sample = new RowSample(column, hasTenants);
    int rows =
        among == 0 || matches(column, condition, wanted, connection) == wanted
            ? wanted
            : Math.min(wanted, matches(column, condition, among, connection));
    if (rows == 0) {
      return sample;
    }
    AttributeColumn.Index index = column.index();
    String selected =
        Stream.concat(Stream.ofNullable(index).map(AttributeColumn.Index::name), column.columns())
            .collect(joining(", "));
    String sql =
        "select %s from %s where %s is not null%s"
            .formatted(selected, column.table(), column.name(), condition.appended());
    new RowQueries(connection)
        .first(
            sql,
            condition.parameters(),
            rows,
            TIMEOUT_SECONDS,
            row -> {
              if (index != null && row.getBytes(1) != null) {
                sample.takeIndex(row.getBytes(1), index.index().keyset());
              }
              sample.take(requireNonNull(column.stored(row)), column.cipher(row));
            });
    return sample;
  }

  private void takeIndex(byte[] index, String keyset) {
    KeysetRegistry registry = column.declared().keysets().get(0).registry();
    long key = KeyIds.ofPrefix(index);
    if (key != KeyIds.NONE
        && registry.snapshot(keyset).metadata().state(key).orElse(KeyState.DESTROYED)
            == KeyState.DESTROYED) {
      registry.storedDataFailed(keyset, index);
    }
  }

  private void take(byte[] stored, ValueCipher<Object> cipher) {
    read++;
    longest = Math.max(longest, stored.length);
    if (cipher.hasEnabledKey(stored, column.form())) {
      if (cipher.opens(stored, column.form())) {
        opened++;
      } else {
        unopened++;
      }
    } else if (cipher.hasUnknownKey(stored, column.form())) {
      ofUnknownKeys++;
    }
    if (cipher.former() != null
        && cipher.isPlaintext(stored, column.form())
        && (hasTenants || cipher.standsForNull(stored))) {
      return;
    }
    try {
      var _ = cipher.read(stored, column.form());
    } catch (IllegalStateException | IllegalArgumentException ex) {
      // the count lists refused plaintext and unusable keys as problems
      if (cipher.isPlaintext(stored, column.form())
          ? cipher.acceptsPlaintext()
          : cipher.hasEnabledKey(stored, column.form())) {
        unreadable++;
        problem = ex.getMessage();
      }
    }
  }

  private LatchkeyException refusal() {
    DeclaredEncryption declared = column.declared();
    String binding = declared.bindings().get(0);
    return new LatchkeyException(
        "%s cannot be read: none of %s sampled rows of %s decrypts"
            .formatted(declared.attribute(), unopened, column),
        """
        Their key is enabled, but they were not encrypted for "%s"%s. Nothing was changed.

        If the table or column was renamed, or this is a view, name the table and column for which \
        the rows were encrypted:

            @Encrypted(context = "old_table.old_column", ...)

        If bindTo changed, or to move the rows to the new names, name what they were encrypted \
        with, and request reencrypt:

            @Encrypted(formerly = @Formerly(context = "old_table.old_column"), ...)
            @Encrypted(formerly = @Formerly(bindTo = Formerly.UNBOUND), ...)"""
            .formatted(
                declared.context(),
                binding.isEmpty()
                    ? " without bindTo"
                    : " with bindTo = \"%s\"".formatted(binding)));
  }
}
