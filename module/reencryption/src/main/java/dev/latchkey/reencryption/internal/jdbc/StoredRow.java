package dev.latchkey.reencryption.internal.jdbc;

import org.jspecify.annotations.Nullable;

/**
 * A value as it was read.
 *
 * @param stored its exact form, which a replacement compares
 * @param source the exact value from which it is computed, if any
 * @param isObsolete whether it is computed from a value that is now null
 * @param failure why its associated data is unknown, or null
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record StoredRow<I>(
    I id,
    byte[] bytes,
    byte[] associatedData,
    @Nullable Object stored,
    @Nullable Object source,
    boolean isObsolete,
    @Nullable RuntimeException failure) {

  /** Creates a row that was read without a failure, and is not computed from another column. */
  public static <I> StoredRow<I> of(
      I id, byte[] bytes, byte[] associatedData, @Nullable Object stored) {
    return new StoredRow<>(
        id,
        bytes,
        associatedData,
        stored,
        /* source= */ null,
        /* isObsolete= */ false,
        /* failure= */ null);
  }

  /**
   * A row and its new value.
   *
   * @param bytes null to clear the column
   */
  public record Change<I>(StoredRow<I> row, byte @Nullable [] bytes) {}

  @Override
  public String toString() {
    return "StoredRow[%s bytes]".formatted(bytes.length);
  }
}
