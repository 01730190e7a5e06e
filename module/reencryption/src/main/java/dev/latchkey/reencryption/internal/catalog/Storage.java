package dev.latchkey.reencryption.internal.catalog;

import org.jspecify.annotations.Nullable;

/**
 * What must be known before a write, where the database neither refuses nor undoes a bad one.
 *
 * @param length how many characters or bytes the column holds
 * @param isPadded whether shorter values are filled with zeros
 * @param rollsBack whether the table has transactions
 * @param hasTrigger whether a trigger may change the value beyond a rollback
 */
public record Storage(long length, boolean isPadded, boolean rollsBack, boolean hasTrigger) {

  /** Reading a value back before the commit is enough. */
  static final Storage TRANSACTIONAL = new Storage(Long.MAX_VALUE, false, true, false);

  /** Why a value of this length must not be written; null if it may. */
  public @Nullable String refusal(int needed) {
    if (needed > length) {
      return "value too long: it needs a length of %s, and the column holds %s"
          .formatted(needed, length);
    }
    if (isPadded && needed != length) {
      return "the column pads values to %s bytes; use varbinary".formatted(length);
    }
    return hasTrigger
        ? "a trigger may change the value, and the table has no transactions; use InnoDB"
        : null;
  }
}
