package dev.latchkey.proof.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.test.internal.database.PostgresServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.RowCallbackHandler;

/** PostgreSQL with the rows and the keysets, as its administrator sees it. */
final class Database implements AutoCloseable {

  private final HikariDataSource pool;
  private final JdbcTemplate jdbc;

  private Duration ahead = Duration.ZERO;
  private int backups;

  private Database(HikariDataSource pool) {
    this.pool = pool;
    this.jdbc = new JdbcTemplate(pool);
  }

  static Database create() throws IOException {
    PostgresServer server = PostgresServer.shared();
    server.execute(script("model.sql") + script("dev/latchkey/jdbc/schema-postgresql.sql"));
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(server.url() + "?currentSchema=model,pg_catalog");
    pool.setUsername("postgres");
    return new Database(pool);
  }

  private static String script(String path) throws IOException {
    return new ClassPathResource(path).getContentAsString(UTF_8);
  }

  DataSource pool() {
    return pool;
  }

  /** Removes what a sequence has left. */
  void reset() {
    jdbc.execute(
        """
        truncate customer, invoice, member, guest, backup;
        delete from latchkey_keysets where name <> 'latchkey';
        update clock set ahead = '0'\
        """);
    ahead = Duration.ZERO;
    backups = 0;
  }

  void deleteKeysets() {
    jdbc.update("delete from latchkey_keysets where name <> 'latchkey'");
  }

  /** How far the store's clock is ahead of this machine's. */
  Duration ahead() {
    return ahead;
  }

  void advance(Duration by) {
    ahead = ahead.plus(by);
    jdbc.update("update clock set ahead = ? * interval '1 second'", ahead.toSeconds());
  }

  /** Copies the table of the keysets. */
  void backUp() {
    jdbc.update("insert into backup select ?, * from latchkey_keysets", backups++);
  }

  /**
   * Replaces the table of the keysets by a copy, in one transaction.
   *
   * @param age 0 for the newest copy
   */
  void rollBack(int age) {
    jdbc.execute(
        """
        do $$ begin
          lock table latchkey_keysets in exclusive mode;
          delete from latchkey_keysets;
          insert into latchkey_keysets
            select name, generation, document, created_at from backup where number = %s;
        end $$\
        """
            .formatted(backups - 1 - age % backups));
  }

  /** Copies the tables of the application, without the keysets. */
  void dumpRows() {
    forEachTable("drop table if exists %1$s_dump; create table %1$s_dump as table %1$s");
  }

  void restoreRows() {
    forEachTable("delete from %1$s; insert into %1$s table %1$s_dump");
  }

  private void forEachTable(String statements) {
    jdbc.execute(
        Stream.of("customer", "invoice", "member")
            .map(statements::formatted)
            .collect(Collectors.joining("; ")));
  }

  /** Whether the stored document of a keyset names a key. Its metadata is not encrypted. */
  boolean holds(String keyset, long key) {
    return Boolean.TRUE.equals(
        jdbc.queryForObject(
            """
            select encode(decode(convert_from(document, 'UTF8'), 'base64'), 'escape') ~ ?
            from latchkey_keysets where name = ?\
            """,
            Boolean.class,
            "\\m%s\\M".formatted(key),
            Instance.OWNER + "/" + keyset));
  }

  /** The key that each row needs, by the ID of the row. Rows without a value are left out. */
  Map<Long, Long> keys(Column column) {
    Map<Long, Long> keys = new TreeMap<>();
    RowCallbackHandler collect = row -> keys.put(row.getLong(1), row.getLong(2));
    jdbc.query(
        "select id, key_id(%1$s) from %2$s where %1$s is not null"
            .formatted(column.bytes, column.table),
        collect);
    return keys;
  }

  /** The keys of the two index columns, by the ID of the {@link Member}. */
  Map<Long, List<Long>> keysOfMembers() {
    Map<Long, List<Long>> keys = new TreeMap<>();
    RowCallbackHandler collect =
        row -> keys.put(row.getLong(1), List.of(row.getLong(2), row.getLong(3)));
    jdbc.query("select id, key_id(email_index), key_id(email_index_next) from member", collect);
    return keys;
  }

  @Override
  public void close() {
    pool.close();
  }
}
