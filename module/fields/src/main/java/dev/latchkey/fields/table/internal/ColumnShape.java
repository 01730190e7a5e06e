package dev.latchkey.fields.table.internal;

import dev.latchkey.fields.value.internal.StoredForm;

/**
 * A column as the database defines it.
 *
 * @param type the name of its type, for messages
 * @param room how many characters or bytes it stores
 * @param hasDefault whether a row gets a value other than null if an insert omits the column
 * @param rest what the database needs again in a statement that alters the type
 */
record ColumnShape(Kind kind, String type, long room, boolean hasDefault, String rest) {

  static final long UNLIMITED = Integer.MAX_VALUE;

  enum Kind {
    TEXT,
    BYTES,
    /** Bytes that are padded with zeros, after which a ciphertext does not decrypt. */
    PADDED_BYTES,
    /** The number of a large object of PostgreSQL. */
    LARGE_OBJECT,
    /** An array, whose own text does not show where an element ends. */
    ARRAY,
    /** A number, a time, an enum, or anything else with a short text. */
    SCALAR,
    /** JSON, XML, or anything else of any length. */
    DOCUMENT
  }

  /**
   * Whether it is of a type that stores ciphertexts.
   *
   * @param takesTextAsBytes whether the database stores text in a column of bytes
   */
  boolean stores(StoredForm form, boolean takesTextAsBytes) {
    return form == StoredForm.BYTES
        ? kind == Kind.BYTES || kind == Kind.PADDED_BYTES
        : kind == Kind.TEXT || (takesTextAsBytes && kind == Kind.BYTES);
  }

  boolean fits(long size) {
    return kind == Kind.PADDED_BYTES ? size == room : size <= room;
  }

  /** How many bytes a plaintext in it can have. A character of UTF-8 has four at most. */
  long plaintextBytes() {
    return switch (kind) {
      case TEXT -> Math.min(UNLIMITED, room * 4);
      case BYTES, PADDED_BYTES -> room;
      case SCALAR -> 0;
      case LARGE_OBJECT, ARRAY, DOCUMENT -> UNLIMITED;
    };
  }
}
