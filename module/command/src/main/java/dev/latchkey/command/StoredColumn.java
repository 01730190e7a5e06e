package dev.latchkey.command;

import dev.latchkey.command.EncryptedAttributes.Attribute;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Set;
import javax.sql.DataSource;

/**
 * The column of an attribute as it is in the database.
 *
 * @param isBinary whether it stores ciphertexts as bytes, otherwise as text
 * @param isSuitable whether it stores text or bytes
 * @param size room for characters or bytes; 0 if it is unlimited
 * @param longest bytes of the longest value that is not a ciphertext in text
 * @param alteration {@code alter table} statement; {@code %s} is the type
 */
record StoredColumn(
    boolean isBinary, boolean isSuitable, int size, int longest, String alteration) {

  private static final Set<Integer> TEXT =
      Set.of(Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.CLOB, Types.NVARCHAR, Types.NCHAR);

  private static final Set<Integer> BINARY =
      Set.of(Types.BINARY, Types.VARBINARY, Types.LONGVARBINARY, Types.BLOB);

  /** The key ID, nonce and tag of a ciphertext. */
  private static final int OVERHEAD = 5 + 12 + 16;

  static StoredColumn of(Attribute attribute, DataSource database) throws SQLException {
    String column = attribute.column();
    String table = attribute.qualifiedTable();
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      int type;
      int size;
      boolean isRequired;
      try (ResultSet none =
          statement.executeQuery("select %s from %s where 1 = 0".formatted(column, table))) {
        ResultSetMetaData metadata = none.getMetaData();
        type = metadata.getColumnType(1);
        size = metadata.getPrecision(1);
        isRequired = metadata.isNullable(1) == ResultSetMetaData.columnNoNulls;
      }
      boolean isMySql =
          connection.getMetaData().getDatabaseProductName().matches("(?i)mysql|mariadb");
      boolean isText = TEXT.contains(type);
      boolean isBinary = BINARY.contains(type);
      return new StoredColumn(
          isBinary,
          isText || isBinary,
          size,
          isText || isBinary ? longest(statement, column, table, isText) : 0,
          isMySql
              ? "alter table %s modify %s %%s%s;"
                  .formatted(table, column, isRequired ? " not null" : "")
              : "alter table %s alter column %s set data type %%s;".formatted(table, column));
    }
  }

  private static int longest(Statement statement, String column, String table, boolean isText)
      throws SQLException {
    try (ResultSet length =
        statement.executeQuery(
            "select max(octet_length(%s)) from %s%s"
                .formatted(
                    column, table, isText ? " where %s not like 'lk:%%'".formatted(column) : ""))) {
      return length.next() ? length.getInt(1) : 0;
    }
  }

  boolean hasRoom() {
    return isSuitable && (size == 0 || size >= necessary());
  }

  /** As text, a ciphertext has a marker and is encoded with Base64. */
  private int necessary() {
    int bytes = longest + OVERHEAD;
    return isBinary ? bytes : 3 + (bytes + 2) / 3 * 4;
  }

  /** The statement that makes room. */
  String alter() {
    return alteration.formatted(
        "%s(%s)".formatted(isBinary ? "varbinary" : "varchar", Math.max(255, necessary())));
  }
}
