package dev.latchkey.sql.internal.catalog;

import org.jspecify.annotations.Nullable;

/**
 * The facts to check before a write, for a database that neither refuses nor undoes a bad write.
 *
 * @param shape the column, if the database may cut a value off
 * @param rollsBack whether the table has transactions
 * @param trigger one that may change the value beyond a rollback
 * @param locksGaps whether a unique index locks the gaps between its entries. A batch would then
 *     deadlock with an application that writes a duplicate, and the application would lose
 */
public record Storage(
    @Nullable ColumnShape shape, boolean rollsBack, @Nullable Trigger trigger, boolean locksGaps) {

  /** Whether several rows may be written in one transaction. */
  public boolean allowsBatches() {
    return rollsBack && !locksGaps;
  }

  /** Why a value of this length must not be written; null if it may. */
  public @Nullable String refusal(int needed) {
    if (shape != null) {
      long room = shape.isText() || shape.isBinary() ? shape.room() : 0;
      if (needed > room) {
        return "value too long: it needs a length of %s, and the column holds %s"
            .formatted(needed, room);
      }
      if (!shape.fits(needed)) {
        return "the column pads values to %s bytes; use varbinary".formatted(room);
      }
    }
    if (Trigger.UNSEEN.equals(trigger)) {
      return "this user cannot see triggers, and the table has no transactions; grant TRIGGER, or"
          + " use InnoDB";
    }
    return trigger == null
        ? null
        : "a trigger may change the value, and the table has no transactions; use InnoDB";
  }
}
