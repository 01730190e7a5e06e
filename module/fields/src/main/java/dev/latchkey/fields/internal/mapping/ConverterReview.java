package dev.latchkey.fields.internal.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.value.DoubtfulRows;
import dev.latchkey.fields.internal.value.FormerCipher;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.RowIdText;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.RowReview;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;

/**
 * Applies one judgment of a column's old rows to its values and to its indexes, whichever pass
 * reads them. It fails the {@link DoubtfulRows}, and clears the rows whose text represents null.
 */
final class ConverterReview implements RowReview {

  /** How many old rows of each page are tried again. */
  private static final int SPOT_CHECKS = 20;

  private final ValueCipher<?> cipher;
  private final long[] doubtful;

  private ConverterReview(ValueCipher<?> cipher, long[] doubtful) {
    this.cipher = cipher;
    this.doubtful = doubtful;
  }

  /** Judges rows in their order. Only the rows to leave take memory, eight bytes each. */
  static <I> ConverterReview judging(
      ValueCipher<?> cipher, Column<I> column, Iterator<StoredRow<I>> rows) {
    DoubtfulRows judge = new DoubtfulRows(cipher);
    while (rows.hasNext()) {
      StoredRow<I> row = rows.next();
      if (isOld(row, cipher)) {
        column.route().run(() -> judge.add(name(column, row), row.text()));
      }
    }
    return new ConverterReview(cipher, column.route().call(judge::finish));
  }

  @Override
  public <I> List<StoredRow<I>> of(Column<I> column, List<StoredRow<I>> page) {
    if (cipher.writesPlaintext() && !column.sql().isComputed()) {
      return page; // the converter's texts stay as they are
    }
    Route route = column.route();
    ConverterReview current =
        route.call(() -> hasNewFailures(column, page))
            ? judging(cipher, column, page.iterator())
            : this;
    return route.call(() -> page.stream().map(row -> reviewed(column, row, current)).toList());
  }

  /**
   * Since the judgment, rows of another key may have arrived, or the converter's key may have
   * changed.
   */
  private <I> boolean hasNewFailures(Column<I> column, List<StoredRow<I>> page) {
    List<StoredRow<I>> trusted =
        page.stream().filter(row -> isOld(row, cipher) && !doubts(column, row)).toList();
    DoubtfulRows judge = new DoubtfulRows(cipher);
    return trusted.stream()
        .skip(Math.max(0, trusted.size() - SPOT_CHECKS))
        .anyMatch(row -> judge.isBad(row.text()));
  }

  private <I> StoredRow<I> reviewed(Column<I> column, StoredRow<I> row, ConverterReview current) {
    if (doubts(column, row) || current.doubts(column, row)) {
      return row.failing(new LatchkeyException(reason(row.text()), "Correct the row."));
    }
    return row.hasText() && cipher.standsForNull(row.text()) ? row.obsolete() : row;
  }

  private String reason(String stored) {
    try {
      var _ = cipher.fromText(stored);
      return "%s returned a value, but has failed on this row or on rows around it, so the value may be garbage from another key. %s"
          .formatted(cipher.former(), FormerCipher.BY_HAND);
    } catch (IllegalStateException | IllegalArgumentException ex) {
      return String.valueOf(ex.getMessage());
    }
  }

  private <I> boolean doubts(Column<I> column, StoredRow<I> row) {
    return doubtful.length > 0 && Arrays.binarySearch(doubtful, name(column, row)) >= 0;
  }

  private static boolean isOld(StoredRow<?> row, ValueCipher<?> cipher) {
    return !row.text().isBlank() && cipher.isPlaintext(row.text().getBytes(UTF_8), StoredForm.TEXT);
  }

  /** Includes the text, so that a row which is repaired during the run loses its name. */
  private static <I> long name(Column<I> column, StoredRow<I> row) {
    String both = RowIdText.of(column.printable(row.id())) + " " + row.text();
    return UUID.nameUUIDFromBytes(both.getBytes(UTF_8)).getLeastSignificantBits();
  }
}
