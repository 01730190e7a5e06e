package dev.latchkey.reencryption.internal.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.jspecify.annotations.Nullable;

/**
 * A value as it was read.
 *
 * @param stored its exact form, which a replacement compares
 * @param source the exact value from which it is computed, if any
 * @param isObsolete whether it represents null, or is computed from a value that is null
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

  /** How large the rows of a page or a batch may be. Writing them takes ten times that heap. */
  public static final int BATCH_BYTES = 2 << 20;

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

  /** Creates a row without bytes of its own. */
  static <I> StoredRow<I> empty(I id, @Nullable Object stored) {
    return of(id, new byte[0], new byte[0], stored);
  }

  /** Whether the row has no value in the column, and none to compute it from. */
  public boolean isNull() {
    return stored == null && source == null;
  }

  /** Returns this row as one that a run has to leave and report. */
  public StoredRow<I> failing(RuntimeException reason) {
    return new StoredRow<>(
        id, bytes, associatedData, stored, source, /* isObsolete= */ false, reason);
  }

  /** Returns this row as one whose column a run has to clear. */
  public StoredRow<I> obsolete() {
    return new StoredRow<>(
        id, bytes, associatedData, stored, source, /* isObsolete= */ true, /* failure= */ null);
  }

  /** Whether the row has a {@link #text}, which may be empty. */
  public boolean hasText() {
    return source != null || stored instanceof String;
  }

  /** Returns the text of the column, or of its source if it is computed; empty for NULL. */
  public String text() {
    Object value = source == null ? stored : source;
    if (value instanceof Values.Printed printed) {
      return printed.text();
    }
    if (source instanceof byte[] binary) {
      return new String(binary, UTF_8);
    }
    return value instanceof String text ? text : "";
  }

  /** Returns the bytes of the column, or of its source if it is computed. */
  public byte[] origin() {
    if (source instanceof byte[] binary) {
      return binary;
    }
    return source == null ? bytes : text().getBytes(UTF_8);
  }

  /** Roughly how many bytes its value, its source and its associated data have. */
  public long size() {
    long ofSource = source instanceof byte[] binary ? binary.length : 0;
    return (source instanceof String text ? text.length() : ofSource)
        + bytes.length
        + associatedData.length;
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
