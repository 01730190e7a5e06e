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
 *   <li>A getter returns a default in place of null, zero or blank text, sorts a list, or computes
 *       its result instead of returning the stored field.
 *   <li>A getter or setter trims text, or changes its case.
 *   <li>A {@code java.sql.Time} has a fraction of a second, which is not stored.
 * </ul>
 *
 * @param path where, such as {@code Card.pin}; it contains no value
 * @param isWriteOnly whether the field is lost because of {@code JsonProperty.Access.WRITE_ONLY}
 */
record Difference(String path, Weight weight, boolean isWriteOnly) {

  /** What a difference costs, in ascending order. */
  enum Weight {
    HARMLESS,
    /** An ignored field loses plain data. Only the mode {@code WRITE} accepts that. */
    OMISSION,
    LOSS
  }

  static final Difference LOSS = new Difference("", Weight.LOSS, false);
  static final Difference WRITE_ONLY = new Difference("", Weight.LOSS, true);
  static final Difference HARMLESS = new Difference("", Weight.HARMLESS, false);
  static final Difference OMISSION = new Difference("", Weight.OMISSION, false);

  /** Returns whether what is read back means something else. */
  boolean changesMeaning() {
    return weight == Weight.LOSS;
  }

  static boolean isLoss(@Nullable Difference difference) {
    return difference != null && difference.changesMeaning();
  }

  /** The first of the heaviest differences. */
  static @Nullable Difference worse(@Nullable Difference first, @Nullable Difference second) {
    return first == null || (second != null && second.weight.compareTo(first.weight) > 0)
        ? second
        : first;
  }

  /** Returns this difference as seen from the object that contains the value. */
  Difference in(String owner) {
    return new Difference(owner + path, weight, isWriteOnly);
  }
}
