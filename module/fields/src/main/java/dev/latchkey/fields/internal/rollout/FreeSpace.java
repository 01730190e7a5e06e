package dev.latchkey.fields.internal.rollout;

import dev.latchkey.fields.internal.mapping.AttributeDescription;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.Questions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Estimates the disk space that the first encryption of a table needs. */
final class FreeSpace {

  /** The marker, the key's ID, the nonce and the tag of a ciphertext, as text. */
  private static final long PER_VALUE = 50;

  /** A blind index in its row, and in two indexes of the database. */
  private static final long PER_INDEX = 150;

  private static final long MEGABYTE = 1 << 20;

  private FreeSpace() {}

  /**
   * Returns a sentence; empty if no row is to be encrypted, or if the table's size is unknown. The
   * run of each keyset writes a new version of each row, and step 6 another one.
   *
   * @param columns those of one table
   */
  static Optional<String> of(List<Position> columns, Connection connection) throws SQLException {
    List<Position> plain = columns.stream().filter(each -> each.counts().plain() > 0).toList();
    if (plain.isEmpty()) {
      return Optional.empty();
    }
    SqlName table = SqlName.of(plain.get(0).attribute().qualifiedTable());
    long runs = plain.stream().map(each -> each.attribute().keyset()).distinct().count();
    long added = plain.stream().mapToLong(FreeSpace::addedBytes).sum();
    return new Questions(connection)
        .ask("its size", () -> Dialects.of(connection).sizeOf(table))
        .map(size -> size * 4 / 3 + added) // Base64 takes a third more
        .map(
            copy ->
                "Table %s needs free space: about %s to encrypt, %s to erase the old plaintext, and %s for logs."
                    .formatted(
                        table,
                        rounded(runs * copy),
                        rounded(copy),
                        rounded((2 * runs + 1) * copy)));
  }

  private static long addedBytes(Position column) {
    AttributeDescription.Index index = column.attribute().index();
    int indexes = index == null ? 0 : (index.next() == null ? 1 : 2);
    return column.counts().plain() * (PER_VALUE + indexes * PER_INDEX);
  }

  private static String rounded(long bytes) {
    long megabytes = bytes / MEGABYTE + 1;
    return megabytes < 2_048 ? megabytes + " MB" : (megabytes / 1_024 + 1) + " GB";
  }
}
