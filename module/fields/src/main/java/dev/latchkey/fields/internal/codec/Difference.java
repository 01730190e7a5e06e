package dev.latchkey.fields.internal.codec;

import org.jspecify.annotations.Nullable;

/**
 * How what is read back differs from what was saved.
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
