package dev.latchkey.fields.table.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.value.internal.ColumnKeys;
import dev.latchkey.fields.value.internal.StoredForm;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prevents the creation of a keyset whose rows were written with keys of another store. An import
 * fills only a keyset that does not exist, so no keyset would open the old and the new rows.
 */
public final class ForeignRows {

  private static final Logger logger = LoggerFactory.getLogger(ForeignRows.class);

  private static final int SAMPLED = 200;

  private ForeignRows() {}

  /**
   * Samples the columns whose keysets do not exist yet.
   *
   * @throws LatchkeyException if a row names a key that no existing keyset of its column has
   */
  public static void refuse(List<TableColumn> columns, DataSource database) {
    for (TableColumn column : columns) {
      List<ColumnKeys> keys = column.declared().keysets();
      KeysetRegistry registry = keys.get(0).registry();
      List<String> names = keys.stream().map(ColumnKeys::keyset).toList();
      refuse(new Stored(column, column.name(), names), registry, database);
      TableColumn.Index index = column.index();
      if (index != null) {
        refuse(
            new Stored(column, index.name(), List.of(index.index().keyset())), registry, database);
      }
    }
  }

  /** The column of the values or of the index, with the keysets that may have its keys. */
  private record Stored(TableColumn column, String name, List<String> keysets) {

    boolean isIndex() {
      return !name.equals(column.name());
    }

    boolean isText() {
      return !isIndex() && column.form() == StoredForm.TEXT;
    }

    long keyOf(ResultSet row) throws SQLException {
      byte[] stored = isText() ? row.getString(1).getBytes(UTF_8) : row.getBytes(1);
      return isIndex() ? KeyIds.ofPrefix(stored) : column.form().keyId(stored);
    }
  }

  private static void refuse(Stored stored, KeysetRegistry registry, DataSource database) {
    if (stored.keysets.stream().noneMatch(registry.absent()::contains)) {
      return;
    }
    Set<Long> unknown = sampledKeys(stored, database);
    if (unknown.isEmpty()) {
      return;
    }
    // an instance that started at the same time may have written these rows
    List<String> absent = stored.keysets.stream().filter(registry.absent()::isStillAbsent).toList();
    for (String keyset : stored.keysets) {
      if (!absent.contains(keyset)) {
        unknown.removeIf(key -> registry.snapshot(keyset).metadata().find(key).isPresent());
      }
    }
    if (!absent.isEmpty() && !unknown.isEmpty()) {
      throw refusal(absent.get(0), stored);
    }
  }

  /** A table that does not exist yet has no rows. Other failures are reported by the next check. */
  private static Set<Long> sampledKeys(Stored stored, DataSource database) {
    String query =
        "select %1$s from %2$s where %1$s %3$s"
            .formatted(
                stored.name,
                stored.column.table(),
                stored.isText() ? "like '" + StoredForm.MARKER + "%'" : "is not null");
    Set<Long> keys = new HashSet<>();
    try (Connection connection = database.getConnection()) {
      try {
        RowSample.read(query, SAMPLED, connection, row -> keys.add(stored.keyOf(row)));
      } finally {
        if (!connection.getAutoCommit()) {
          connection.rollback();
        }
      }
    } catch (SQLException | RuntimeException ex) { // a routing data source may lack a default
      logger.debug("The rows of {} are not sampled: {}", stored.column, ex.getClass().getName());
    }
    keys.remove(KeyIds.NONE);
    return keys;
  }

  private static LatchkeyException refusal(String keyset, Stored stored) {
    return new LatchkeyException(
        "Keyset %s does not exist in this store, but rows of %s.%s were written with other keys"
            .formatted(keyset, stored.column.table(), stored.name),
        """
        The keyset was not created. If its keys are in another store, import them, for example \
        from the embedded store:
            latchkey.keysets.%1$s.import-from=file-store:.latchkey
        If the store is the right one, check spring.application.name, latchkey.owner and the name \
        of the keyset. If these rows need not be %2$s, as in a copy of production, create new keys:
            latchkey.keysets.%1$s.create=despite-rows"""
            .formatted(keyset, stored.isIndex() ? "found until they are re-encrypted" : "read"));
  }
}
