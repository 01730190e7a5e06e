package dev.latchkey.sql.internal.catalog;

import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;

/**
 * A column as the database defines it.
 *
 * @param type the name of its type, for messages
 * @param room how many characters or bytes it stores
 * @param hasDefault whether a row gets a value other than null if an insert omits the column
 * @param rest what the database needs again in a statement that alters the type
 */
public record ColumnShape(Kind kind, String type, long room, boolean hasDefault, String rest) {

  public static final long UNLIMITED = Integer.MAX_VALUE;

  /** The kinds of column types that matter for ciphertexts. */
  public enum Kind {
    TEXT,
    BYTES,
    /** Bytes that are padded with zeros, after which a ciphertext does not decrypt. */
    PADDED_BYTES,
    /** The number of a large object, which is stored elsewhere. */
    LARGE_OBJECT,
    /** An array, whose own text does not show where an element ends. */
    ARRAY,
    /** A number, a time, an enum, or anything else with a short text. */
    SCALAR,
    /** JSON, XML, or anything else of any length. */
    DOCUMENT
  }

  /** The first column of a result, as its driver describes it. */
  static ColumnShape of(ResultSetMetaData result, boolean hasDefault) throws SQLException {
    String type = result.getColumnTypeName(1);
    return new ColumnShape(
        kind(result.getColumnType(1), type),
        type,
        result.getPrecision(1) > 0 ? result.getPrecision(1) : UNLIMITED,
        hasDefault,
        result.isNullable(1) == ResultSetMetaData.columnNoNulls ? " not null" : "");
  }

  private static Kind kind(int code, String type) {
    if (type.matches("(?is)(uuid|uniqueidentifier|enum).*") && code != Types.ARRAY) {
      return Kind.SCALAR;
    }
    if (type.matches("(?i)json|xml.*")) {
      return Kind.DOCUMENT;
    }
    return switch (code) {
      case Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.CLOB -> Kind.TEXT;
      case Types.NCHAR, Types.NVARCHAR, Types.LONGNVARCHAR, Types.NCLOB -> Kind.TEXT;
      case Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB -> Kind.BYTES;
      case Types.BINARY -> Kind.PADDED_BYTES;
      case Types.ARRAY -> Kind.ARRAY;
      default -> Kind.SCALAR;
    };
  }

  public boolean isText() {
    return kind == Kind.TEXT;
  }

  public boolean isBinary() {
    return kind == Kind.BYTES || kind == Kind.PADDED_BYTES;
  }

  /** Whether a value of this size is stored unchanged. */
  public boolean fits(long size) {
    return kind == Kind.PADDED_BYTES ? size == room : size <= room;
  }

  /** How many bytes a plaintext in the column can have. A character of UTF-8 has four at most. */
  public long plaintextBytes() {
    return switch (kind) {
      case TEXT -> Math.min(UNLIMITED, room * 4);
      case BYTES, PADDED_BYTES -> room;
      case SCALAR -> 0;
      case LARGE_OBJECT, ARRAY, DOCUMENT -> UNLIMITED;
    };
  }
}
