package dev.latchkey.fields.internal.write;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Collections.nCopies;
import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.ValueCipher;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows that a transaction has written, if the database may have changed their
 * ciphertexts, or what those are bound to. A value may be cleared or kept, as with plaintext.
 *
 * <p>This is the last statement before the commit. An earlier query would fix the snapshot that the
 * application reads, and one that locks instead would make other transactions wait.
 */
public final class ReadBack {

  /** Some databases accept no more values in a list. */
  private static final int SIMPLE_KEYS = 1000;

  /** Long chains of {@code or} are slow to plan. */
  private static final int COMPOSITE_KEYS = 100;

  /** Sets a parameter to the value of one column of a key. */
  @FunctionalInterface
  public interface Binder {
    void bind(PreparedStatement query, int position, int part, @Nullable Object value)
        throws SQLException;
  }

  /** The columns that identify written rows, with their values. */
  public record Key(List<String> columns, List<@Nullable Object> values, Binder binder) {}

  private record Table(String name, List<String> key) {}

  private record Rows(
      Table table,
      Binder binder,
      Map<String, AttributeColumn> columns,
      Set<List<@Nullable Object>> written,
      Set<List<@Nullable Object>> inserted) {}

  private final Map<Table, Rows> tables = new LinkedHashMap<>();

  /**
   * Notes a written row.
   *
   * @param isUpdate whether the write may have left the column as it was
   */
  public void add(AttributeColumn column, Key key, boolean isUpdate) {
    Rows rows =
        tables.computeIfAbsent(
            new Table(column.table(), key.columns),
            table ->
                new Rows(
                    table,
                    key.binder,
                    new LinkedHashMap<>(),
                    new LinkedHashSet<>(),
                    new LinkedHashSet<>()));
    rows.columns.put(column.name(), column);
    rows.written.add(key.values);
    if (!isUpdate) {
      rows.inserted.add(key.values);
    }
  }

  /**
   * Checks the rows in the transaction that has written them.
   *
   * @throws LatchkeyException if a value does not decrypt; the caller must roll back
   */
  public void require(Connection connection) throws SQLException {
    for (Rows rows : tables.values()) {
      if (read(rows, rows.written, true, connection)) {
        read(rows, rows.inserted, false, connection); // only an update keeps earlier plaintext
      }
    }
  }

  /** Whether any row has plaintext. */
  private static boolean read(
      Rows rows, Set<List<@Nullable Object>> keys, boolean mayBePlain, Connection connection)
      throws SQLException {
    List<List<@Nullable Object>> all = new ArrayList<>(keys);
    int step = rows.table.key.size() == 1 ? SIMPLE_KEYS : COMPOSITE_KEYS;
    boolean hasPlaintext = false;
    for (int from = 0; from < all.size(); from += step) {
      List<List<@Nullable Object>> some = all.subList(from, Math.min(all.size(), from + step));
      try (PreparedStatement query = connection.prepareStatement(sql(rows, some.size()))) {
        int position = 1;
        for (List<@Nullable Object> key : some) {
          for (int part = 0; part < key.size(); part++) {
            rows.binder.bind(query, position++, part, key.get(part));
          }
        }
        try (ResultSet row = query.executeQuery()) {
          while (row.next()) {
            for (AttributeColumn column : rows.columns.values()) {
              hasPlaintext |= check(column, row, mayBePlain);
            }
          }
        }
      }
    }
    return hasPlaintext;
  }

  private static String sql(Rows rows, int count) {
    List<String> key = rows.table.key;
    return "select %s from %s where %s"
        .formatted(
            rows.columns.values().stream()
                .flatMap(AttributeColumn::columns)
                .distinct()
                .collect(joining(", ")),
            rows.table.name,
            key.size() == 1
                ? "%s in (%s)".formatted(key.get(0), String.join(", ", nCopies(count, "?")))
                : String.join(
                    " or ", nCopies(count, "(" + String.join(" = ? and ", key) + " = ?)")));
  }

  /** Whether the value is plaintext that the column accepts. */
  private static boolean check(AttributeColumn column, ResultSet row, boolean mayBePlain)
      throws SQLException {
    byte[] stored = column.stored(row);
    if (stored == null) {
      return false;
    }
    ValueCipher<Object> cipher;
    try {
      cipher = column.cipher(row);
    } catch (IllegalArgumentException ex) {
      throw refusal(column); // it is bound to a column that is null
    }
    if (cipher.opens(stored, column.form())) {
      return false;
    }
    String head = new String(stored, 0, Math.min(stored.length, StoredForm.MARKER.length()), UTF_8);
    if (mayBePlain
        && cipher.acceptsPlaintext()
        && !head.equalsIgnoreCase(StoredForm.MARKER)
        && !cipher.hasEnabledKey(stored, column.form())) {
      return true;
    }
    throw refusal(column);
  }

  private static LatchkeyException refusal(AttributeColumn column) {
    String bound = String.join(" or ", column.rows().keySet());
    return new LatchkeyException(
        "%s cannot be saved: the database has changed its ciphertext in column %s%s"
            .formatted(
                column.declared().attribute(),
                column,
                bound.isEmpty()
                    ? ""
                    : ", or the row does not have the %s to which it is bound".formatted(bound)),
        "SQL cannot compute with a ciphertext. Change the triggers of the table so that"
            + " they leave the column alone, and compute the value in the application."
            + " Check that the column is wide enough, and has no default."
            + (bound.isEmpty()
                ? ""
                : " Let no other mapping and no SQL change %s.".formatted(bound)));
  }
}
