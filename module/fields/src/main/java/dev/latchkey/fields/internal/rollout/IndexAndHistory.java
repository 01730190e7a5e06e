package dev.latchkey.fields.internal.rollout;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.fields.internal.rows.KeylessCounter;
import dev.latchkey.fields.internal.rows.KeylessCounter.Counts;
import dev.latchkey.fields.internal.rows.StaleIndexes;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reports what belongs to a column but is rewritten only by the application: its blind index and
 * its history. The compiled classes may be ahead of the deployed ones, so the command computes an
 * index only to compare it.
 *
 * @param attributes all encrypted attributes
 * @param keysets null without a store
 */
record IndexAndHistory(
    List<AttributeDescription> attributes,
    @Nullable KeysetLoader keysets,
    RolloutPlan plan,
    Lines out) {

  /** Whether the blind indexes of a column are those of its values. */
  enum Indexes {
    CURRENT,
    STALE,
    UNKNOWN
  }

  /**
   * Compares the indexes, and holds back the step that makes stale ones unique.
   *
   * @param run null without the keyset of the column
   */
  Indexes reportIndexes(KeylessCounter stored, @Nullable RowRewriter run) throws SQLException {
    AttributeDescription attribute = stored.attribute();
    AttributeDescription.Index declared = attribute.index();
    if (declared == null) {
      return Indexes.CURRENT;
    }
    if (!stored.hasColumn(declared.column(), StoredForm.BYTES)) {
      return Indexes.UNKNOWN;
    }
    if (run == null) {
      out.line(
          attribute.doubt() != null
              ? "  Only the application can compare its blind indexes with the values."
              : "  Without keysets, its blind indexes are not compared with the values.");
      return Indexes.UNKNOWN;
    }
    String keyset = declared.keyset();
    KeysetRegistry keys;
    try {
      keys = requireNonNull(keysets).load(keyset, PrimitiveFamily.PRF);
    } catch (LatchkeyException ex) {
      out.line(
          "  Its blind indexes were not compared with the values: %s",
          String.valueOf(ex.getMessage()));
      out.line("  Let the application compare them: %s", plan.request(keyset, false));
      return Indexes.UNKNOWN;
    }
    if (reportStale(declared.column(), run, keys)) {
      return Indexes.STALE;
    }
    String next = declared.next();
    return next != null && stored.hasColumn(next, StoredForm.BYTES) && reportStale(next, run, keys)
        ? Indexes.STALE
        : Indexes.CURRENT;
  }

  /** Compares one of the columns of an index, and returns whether a row differs. */
  private boolean reportStale(String column, RowRewriter run, KeysetRegistry keys)
      throws SQLException {
    KeylessCounter stored = run.stored();
    AttributeDescription attribute = stored.attribute();
    AttributeDescription.Index declared = requireNonNull(attribute.index());
    String keyset = declared.keyset();
    boolean isOfText = attribute.type() == String.class;
    List<AttributeColumn.Index> indexes =
        Stream.concat(Stream.of(declared.normalization()), declared.formerly().stream())
            .map(
                each ->
                    new AttributeColumn.Index(
                        column,
                        null,
                        new BlindIndexes(keys).of(keyset, each),
                        each,
                        declared.statesNormalization(),
                        !declared.formerly().isEmpty(),
                        isOfText,
                        List.of()))
            .toList();
    StaleIndexes stale =
        StaleIndexes.find(run.column(), indexes, sharers(attribute, declared), stored.database());
    if (stale.count() == 0) {
      return false;
    }
    out.line(
        "  The blind index%s differs from the value in %s of the rows, which holds back %s--apply: id %s%s.",
        column.equals(declared.column()) ? "" : " in " + column,
        stale.count(),
        plan.hasPause() ? "" : "step 3 and ",
        String.join(", ", stale.ids()),
        stale.count() > stale.ids().size() ? ", and more" : "");
    out.line("  Let the application correct the indexes: %s", plan.request(keyset, false));
    plan.table(attribute.qualifiedTable()).awaitIndexes();
    return true;
  }

  private List<String> sharers(AttributeDescription attribute, AttributeDescription.Index index) {
    return attributes.stream()
        .filter(
            each ->
                !each.equals(attribute) && each.qualifiedTable().equals(attribute.qualifiedTable()))
        .filter(each -> each.index() != null && each.index().column().equals(index.column()))
        .map(AttributeDescription::column)
        .toList();
  }

  /**
   * Reports the history table, and returns false if Envers has, or may have, values that are still
   * to be encrypted or decrypted.
   */
  boolean reportHistory(KeylessCounter stored, boolean decrypts) throws SQLException {
    AttributeDescription attribute = stored.attribute();
    AttributeDescription.History history = attribute.history();
    if (history == null) {
      return true;
    }
    Optional<Long> left =
        stored.countIn(history.table()).map(decrypts ? Counts::encrypted : Counts::plain);
    if (left.equals(Optional.of(0L))) {
      return true;
    }
    if (left.isPresent() && !decrypts) {
      plan.table(attribute.qualifiedTable()).notePlainHistory();
    }
    out.line(
        "  The command does not rewrite the history in %s, which %s.",
        history.table(),
        left.map(
                rows ->
                    "has %s in %s of its rows"
                        .formatted(decrypts ? "ciphertext" : "plaintext", rows))
            .orElse("it cannot count"));
    out.line("  Let the application rewrite it: %s", plan.request(attribute.keyset(), decrypts));
    return false;
  }
}
