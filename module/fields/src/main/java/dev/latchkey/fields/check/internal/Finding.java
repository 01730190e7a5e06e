package dev.latchkey.fields.check.internal;

import dev.latchkey.fields.table.internal.ColumnDefinition;
import java.util.List;

/**
 * Something in the definition of a column that does not suit ciphertexts.
 *
 * @param isFatal whether every write would fail or lose data
 * @param statements those that correct it; empty if that needs a decision
 */
public record Finding(Subject subject, boolean isFatal, String text, List<String> statements) {

  /** What a finding is about. */
  public enum Subject {
    /** The type, the size or a check constraint of the column. */
    TYPE,
    /** Values that are stored elsewhere, which the statements move and delete. */
    LARGE_OBJECTS,
    /** A trigger or a foreign key that destroys or rejects ciphertexts. */
    OBSTACLE,
    DEFAULT,
    INDEX,
    /** A constraint that no longer notices equal values. */
    UNIQUE,
    /** Something that sees ciphertexts instead of values. */
    MEANING,
    /** Something that could not be examined. */
    UNKNOWN
  }

  /** The text, followed by the statements. */
  @Override
  public String toString() {
    return statements.isEmpty()
        ? text
        : text + ":" + System.lineSeparator() + ColumnDefinition.indented(statements);
  }
}
