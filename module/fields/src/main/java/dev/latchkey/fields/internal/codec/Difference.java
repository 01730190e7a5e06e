package dev.latchkey.fields.internal.codec;

import org.jspecify.annotations.Nullable;

/**
 * How what is read back differs from what was saved.
 *
 * <p>These differences are harmless, so the value is saved with a warning:
 *
 * <ul>
 *   <li>A field is declared as {@code Object}, and its number, date or record reads back as another
 *       type.
 *   <li>A field is declared as {@code Collection}, and its {@code Set} reads back as a list.
 *   <li>A field that is marked as ignored is not stored.
 *   <li>A getter returns a default in place of null, zero or blank text, sorts a list, or computes
 *       its result instead of returning the stored field.
 *   <li>A getter or setter trims text, or changes its case.
 *   <li>A {@code java.sql.Time} has a fraction of a second, which is not stored.
 * </ul>
 *
 * @param path where, such as {@code Card.pin}; it contains no value
 * @param changesMeaning whether what is read back means something else
 */
record Difference(String path, boolean changesMeaning) {

  static final Difference LOSS = new Difference("", true);
  static final Difference HARMLESS = new Difference("", false);

  static boolean isLoss(@Nullable Difference difference) {
    return difference != null && difference.changesMeaning;
  }

  /** The first loss, or else the first difference. */
  static @Nullable Difference worse(@Nullable Difference first, @Nullable Difference second) {
    return first == null || (!first.changesMeaning && isLoss(second)) ? second : first;
  }

  /** Returns this difference as seen from the object that contains the value. */
  Difference in(String owner) {
    return new Difference(owner + path, changesMeaning);
  }
}
