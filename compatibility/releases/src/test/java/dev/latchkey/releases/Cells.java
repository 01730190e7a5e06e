package dev.latchkey.releases;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Reads the tables of entities and aggregates with SQL and Tink alone. Two versions write the same
 * format if they use the same encoding, associated data and plaintext for each cell.
 */
record Cells(JdbcTemplate database, Aead aead) {

  /** Describes each ciphertext and index, by table and column. Each table has one row. */
  Map<String, String> open() {
    Map<String, String> cells = new TreeMap<>();
    List<String> tables = tables();
    for (String table : tables) {
      Map<String, Object> row = database.queryForMap("select * from " + table);
      // A failed decryption is slow, and most cells are bound to their own table.
      List<String> candidates = new ArrayList<>(tables);
      Collections.swap(candidates, 0, tables.indexOf(table));
      row.forEach(
          (column, value) -> {
            String cell = table + "." + column;
            if (value instanceof byte[] index && column.endsWith("_INDEX")) {
              cells.put(cell, HexFormat.of().formatHex(index));
            } else if (value instanceof byte[] bytes) {
              cells.put(cell, "bytes " + open(bytes, column, row, candidates));
            } else if (value instanceof String text && text.startsWith("lk:")) {
              cells.put(
                  cell,
                  "text "
                      + open(
                          Base64.getDecoder().decode(text.substring(3)), column, row, candidates));
            }
          });
    }
    return cells;
  }

  /** Finds the associated data by trying each table's name, and each value of the row. */
  private String open(
      byte[] ciphertext, String column, Map<String, Object> row, List<String> tables) {
    List<String> bindings = new ArrayList<>(List.of(""));
    row.values().forEach(value -> bindings.add("\0" + value));
    List<String> names = new ArrayList<>();
    for (String table : tables) {
      String qualified = table.replace("\"", "");
      names.addAll(List.of(qualified.substring(qualified.indexOf('.') + 1), qualified));
    }
    names.add("payment");
    for (String table : names) {
      for (String binding : bindings) {
        String data = (table + "\0" + column).toLowerCase(Locale.ROOT) + binding;
        Optional<byte[]> plaintext = decrypt(ciphertext, data);
        if (plaintext.isPresent()) {
          return data.replace('\0', '|') + " " + new String(plaintext.get(), ISO_8859_1);
        }
      }
    }
    throw new AssertionError("Column %s has unknown associated data".formatted(column));
  }

  private Optional<byte[]> decrypt(byte[] ciphertext, String data) {
    try {
      return Optional.of(aead.decrypt(ciphertext, data.getBytes(UTF_8)));
    } catch (GeneralSecurityException ex) {
      return Optional.empty();
    }
  }

  void deleteRows() {
    database.execute("set referential_integrity false");
    tables().forEach(table -> database.execute("delete from " + table));
  }

  private List<String> tables() {
    return database.queryForList(
        """
        select quote_ident(table_schema) || '.' || quote_ident(table_name) from information_schema.tables
        where table_schema in ('PUBLIC', 'BILLING') and table_name not in ('LATCHKEY_KEYSETS', 'LETTER')
        and table_type = 'BASE TABLE'
        """,
        String.class);
  }
}
