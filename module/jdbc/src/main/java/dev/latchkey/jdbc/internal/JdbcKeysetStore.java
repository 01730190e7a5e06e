package dev.latchkey.jdbc.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.DocumentVersions;
import dev.latchkey.key.document.DocumentVersions.Version;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.ListingKeysetStore;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stores keyset documents in one table, one row per document.
 *
 * @since 0.1
 */
public final class JdbcKeysetStore implements ListingKeysetStore {

  /**
   * The header row proves that the table was not truncated, and is there if the document isn't. A
   * document that is too large for a keyset stays in the database: it could fill the memory.
   */
  private static final String LOAD =
      """
      SELECT {readTime}, {readOnly}, d.generation,
        CASE WHEN {length}(d.document) <= 8388608 THEN d.document END, d.created_at
      FROM {table} h LEFT JOIN {table} d ON d.name = ? WHERE h.name = 'latchkey'\
      """;

  private static final String INSERT =
      "INSERT INTO {table} (document, name, generation, created_at) VALUES (?, ?, ? + 1,"
          + " {writeTime})";

  private static final String UPDATE =
      """
      UPDATE {table} SET document = ?, generation = generation + 1, created_at = {writeTime}
      WHERE name = ? AND generation = ?\
      """;

  private static final String WRITTEN = "SELECT created_at FROM {table} WHERE name = ?";

  /** The header row is always there. Only an underscore in an owner needs to be escaped. */
  private static final String VERSIONS =
      """
      SELECT {readTime}, {readOnly}, generation, created_at, name
      FROM {table} WHERE name = 'latchkey' OR name LIKE ? ESCAPE '!'\
      """;

  private final Database database;

  public JdbcKeysetStore(Database database) {
    this.database = database;
  }

  @Override
  public Optional<StoredDocument> load(KeysetId keyset) {
    return sql()
        .read(
            connection -> {
              try (PreparedStatement select = sql().prepare(connection, LOAD)) {
                select.setString(1, keyset.toString());
                ResultSet row = select.executeQuery();
                if (!row.next()) {
                  throw sql().errors().withoutHeader();
                }
                boolean replica = row.getBoolean(2) || connection.isReadOnly();
                long generation = row.getLong(3);
                if (generation == 0 && replica) {
                  throw DatabaseErrors.unprovedAbsence(location(keyset));
                }
                return generation == 0
                    ? Optional.empty()
                    : Optional.of(document(keyset, row, !replica));
              }
            });
  }

  /** A replica may lag behind the primary, so that its versions are not used. */
  @Override
  public Optional<DocumentVersions> versions(String owner) {
    return sql()
        .read(
            connection -> {
              if (connection.isReadOnly()) { // costs a statement with MySQL's driver
                return Optional.empty();
              }
              try (PreparedStatement select = sql().prepare(connection, VERSIONS)) {
                select.setString(1, owner.replace("_", "!_") + "/%");
                ResultSet row = select.executeQuery();
                Map<KeysetId, Version> newest = new HashMap<>();
                Instant readAt = null;
                while (row.next()) {
                  if (row.getBoolean(2)) {
                    return Optional.empty();
                  }
                  readAt = sql().dialect().instant(row, 1);
                  String name = row.getString(5);
                  if (name.startsWith(owner + "/")) { // case may not matter to the database
                    int slash = name.indexOf('/');
                    newest.put(
                        new KeysetId(name.substring(0, slash), name.substring(slash + 1)),
                        new Version(row.getLong(3), sql().dialect().instant(row, 4)));
                  }
                }
                if (readAt == null) {
                  throw sql().errors().withoutHeader();
                }
                return Optional.of(new DocumentVersions(newest, readAt));
              }
            });
  }

  private StoredDocument document(KeysetId keyset, ResultSet row, boolean proved)
      throws SQLException {
    byte[] document = row.getBytes(4);
    if (document == null) {
      throw new LatchkeyException(
          "%s is larger than 8 MB, or null, so it cannot be a keyset".formatted(location(keyset)),
          "Find out who wrote it, and restore its row from a backup.");
    }
    Instant createdAt = sql().dialect().instant(row, 5);
    return new StoredDocument(
        new String(document, UTF_8),
        row.getLong(3),
        createdAt,
        StoredDocument.notBefore(sql().dialect().instant(row, 1), createdAt),
        proved);
  }

  @Override
  public Optional<List<String>> documentNames(String owner) {
    return versions(owner).map(all -> all.newest().keySet().stream().map(KeysetId::name).toList());
  }

  @Override
  public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
    try {
      return write(keyset, content, expectedGeneration);
    } catch (StoreUnavailableException ex) {
      if (content.length() > sql().largestStatement()) {
        throw sql().errors().tooLarge(); // the connection was closed before the reason arrived
      }
      throw ex;
    }
  }

  private StoredDocument write(KeysetId keyset, String content, long expectedGeneration) {
    Instant createdAt =
        sql()
            .write(
                connection -> {
                  if (!write(connection, keyset, content, expectedGeneration)) {
                    throw new WriteConflictException(location(keyset), expectedGeneration);
                  }
                  try (PreparedStatement select = sql().prepare(connection, WRITTEN)) {
                    select.setString(1, keyset.toString());
                    ResultSet row = select.executeQuery();
                    row.next();
                    return sql().dialect().instant(row, 1);
                  }
                });
    return new StoredDocument(content, expectedGeneration + 1, createdAt, createdAt, true);
  }

  private boolean write(
      Connection connection, KeysetId keyset, String content, long expectedGeneration)
      throws SQLException {
    boolean first = expectedGeneration == 0;
    try (PreparedStatement write = sql().prepare(connection, first ? INSERT : UPDATE)) {
      write.setBytes(1, content.getBytes(UTF_8));
      write.setString(2, keyset.toString());
      write.setLong(3, expectedGeneration);
      return write.executeUpdate() == 1;
    } catch (SQLException ex) {
      if ((first && DatabaseErrors.isDuplicate(ex)) || sql().errors().isConcurrentWrite(ex)) {
        return false;
      }
      throw ex;
    }
  }

  /** A row is replaced, not added to, but databases keep what they replaced for some time. */
  @Override
  public Erased erase(KeysetId keyset, long generation) {
    long newest = load(keyset).map(StoredDocument::generation).orElse(0L);
    if (newest < generation) {
      throw new LatchkeyException(
          "%s is at generation %s, not yet at %s".formatted(location(keyset), newest, generation),
          "Read it again and retry.");
    }
    return new Erased(
        List.of(
            "The row of %s was read: it holds no generation before %s."
                .formatted(location(keyset), generation)),
        List.of(
            "replaced rows in the database's files, until it vacuums or purges them",
            "the database's log, its replicas and its backups"));
  }

  @Override
  public boolean hasOwnClock() {
    return !sql().inProcess();
  }

  /** Contains no host, schema or table, so that a database can be moved and restored. */
  @Override
  public String location(KeysetId keyset) {
    return "jdbc:" + keyset;
  }

  private Statements sql() {
    return database.statements();
  }
}
