package dev.latchkey.fields.internal.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.fields.internal.rows.RowGroups.Content;
import dev.latchkey.fields.internal.rows.RowGroups.Group;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.CiphertextEncoding;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.IdColumns;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.Ranges;
import dev.latchkey.sql.internal.syntax.Filter;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.PostgresServer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The groups that a database forms are those from which the rows were generated. */
class RowGroupsIntegrationTests {

  private static final List<Long> KEYS = List.of(7L, 8L, 0x8000_0000L, 0xFFFF_FFFFL);

  enum Database {
    POSTGRESQL,
    MARIADB,
    H2;

    String url() {
      return switch (this) {
        case POSTGRESQL -> PostgresServer.shared().url() + "?user=postgres";
        case MARIADB -> MariaDbServer.shared().url() + "?user=root";
        case H2 -> "jdbc:h2:mem:groups";
      };
    }

    String bytes() {
      return this == POSTGRESQL ? "bytea" : "varbinary(200)";
    }

    /** A type of text that ignores case, and where it can, accents and trailing spaces. */
    String lenientText(JdbcTemplate jdbc) {
      if (this == POSTGRESQL) {
        jdbc.execute(
            "create collation if not exists lenient (provider = icu, deterministic = false,"
                + " locale = '@colStrength=primary;colAlternate=shifted')");
        return "varchar(200) collate lenient";
      }
      return this == H2
          ? "varchar_ignorecase(200)"
          : "varchar(200) character set latin1 collate latin1_swedish_ci";
    }
  }

  private record Kind(Content content, long key) {}

  private final Random random = new Random(1);

  private final Map<Kind, Set<String>> values = new HashMap<>();

  private final Map<Kind, Set<String>> indexes = new HashMap<>();

  private final HikariDataSource pool = new HikariDataSource();

  @AfterEach
  void closePool() {
    pool.close();
  }

  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL,true",
    "POSTGRESQL,false",
    "MARIADB,true",
    "MARIADB,false",
    "H2,true",
    "H2,false"
  })
  void findsEachRowOnceWithItsContentAndKey(Database database, boolean isText) {
    pool.setJdbcUrl(database.url());
    pool.setMaximumPoolSize(1);
    JdbcTemplate jdbc = new JdbcTemplate(pool);
    jdbc.execute("drop table if exists grouped");
    jdbc.execute(
        "create table grouped (id int primary key, mail %s, hash %s, hex varchar(50))"
            .formatted(isText ? database.lenientText(jdbc) : database.bytes(), database.bytes()));
    jdbc.batchUpdate(
        "insert into grouped values (?, ?, ?, ?)",
        IntStream.range(0, 120).mapToObj(id -> row(id, isText)).toList());
    Column<Integer> mail =
        column(sql("mail"), isText ? CiphertextEncoding.marked("lk:") : CiphertextEncoding.NONE);
    Column<Integer> hash = column(sql("hash").computedFrom("mail"), CiphertextEncoding.NONE);
    Column<Integer> readByLatchkey =
        column(
            sql("hex").computedFrom("mail"),
            CiphertextEncoding.text(HexFormat.of()::parseHex, HexFormat.of()::formatHex));

    assertThat(groups(mail)).isEqualTo(values);
    assertThat(groups(hash)).isEqualTo(indexes);
    assertThat(groups(readByLatchkey)).isEqualTo(indexes);
    TableGroups table = new TableGroups(List.of(mail, readByLatchkey, hash), 50);
    assertThat(groups(table, mail)).isEqualTo(values);
    assertThat(groups(table, hash)).isEqualTo(indexes);
    assertThat(table.of(readByLatchkey)).isEmpty();
    Column<Integer> missing = column(sql("missing"), CiphertextEncoding.NONE);
    assertThat(new TableGroups(List.of(mail, hash, missing), 50).of(mail)).isEmpty();

    Set<Long> searched = Set.of(7L, 0xFFFF_FFFFL);
    IndexProbe probe = new IndexProbe(RowGroups.of(hash), searched, 60);
    assertThat(probe.countIndexed(120)).isEqualTo(ids(kind -> searched.contains(kind.key)).size());
    assertThat(probe.countUnindexed(Content.PLAINTEXT, 3)).isEqualTo(3);
    assertThat(probe.indexed(120))
        .containsExactlyInAnyOrderElementsOf(ids(kind -> searched.contains(kind.key)));
    assertThat(probe.unindexed(121, 120, _ -> {}).ids())
        .containsExactlyInAnyOrderElementsOf(
            ids(kind -> kind.content == Content.CIPHERTEXT && !searched.contains(kind.key)));
  }

  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL,text",
    "POSTGRESQL,char(80)",
    "MARIADB,varchar(80)",
    "MARIADB,char(80)",
    "H2,varchar(80)",
    "H2,char(80)"
  })
  void takesTheUsualKeyForOneGroupAndKeepsOtherTextsApart(Database database, String type) {
    pool.setJdbcUrl(database.url());
    JdbcTemplate jdbc = new JdbcTemplate(pool);
    jdbc.execute("drop table if exists grouped");
    jdbc.execute("create table grouped (id int primary key, mail %s)".formatted(type));
    List<String> others = List.of(text(8), "lk:AQAAAA", "lk:AQAAAA!", "LK:AQAAAAcA");
    jdbc.batchUpdate(
        "insert into grouped values (?, ?)",
        IntStream.range(0, 104)
            .mapToObj(id -> new Object[] {id, id < 100 ? text(7) : others.get(id - 100)})
            .toList());
    RowGroups<Integer> groups = RowGroups.of(column(sql("mail"), CiphertextEncoding.marked("lk:")));

    assertThat(groups.in(Filter.of("id < 50"))).hasSize(4);
    assertThat(groups.in(Filter.of("id >= 50")))
        .extracting(Group::content, Group::key, Group::rows, it -> it.ids().apply(1))
        .containsExactlyInAnyOrder(
            tuple(Content.CIPHERTEXT, 7L, 50L, List.of("50")),
            tuple(Content.CIPHERTEXT, 8L, 1L, List.of("100")),
            tuple(Content.CIPHERTEXT, KeyIds.NONE, 1L, List.of("101")),
            tuple(Content.CIPHERTEXT, KeyIds.NONE, 1L, List.of("102")),
            tuple(Content.PLAINTEXT, KeyIds.NONE, 1L, List.of("103")));
  }

  private String text(long key) {
    return "lk:" + Base64.getEncoder().encodeToString(output(key, 40));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
    POSTGRESQL | uuid          | md5(n::text)::uuid
    POSTGRESQL | text          | concat('user-', md5(n::text))
    POSTGRESQL | numeric       | n
    POSTGRESQL | varchar(36)   | md5(n::text)::uuid::text
    MARIADB    | binary(16)    | unhex(md5(n))
    MARIADB    | char(32)      | md5(n)
    """)
  void beginsAtDifferentRowsAndReadsEachOnce(Database database, String type, String id) {
    pool.setJdbcUrl(database.url());
    pool.setMaximumPoolSize(1);
    JdbcTemplate jdbc = new JdbcTemplate(pool);
    jdbc.execute("drop table if exists grouped");
    jdbc.execute(
        "create table grouped (shop int, id %s, mail text, primary key (shop, id))"
            .formatted(type));
    jdbc.execute(
        "insert into grouped with recursive s (n) as (select 1 union all select n + 1 from s where n < 200) select 1, %s, 'plain' from s"
            .formatted(id));
    Column<?> column =
        new Column<>(
            JdbcColumnSql.of(
                "grouped", IdColumns.of("shop", Object.class).and("id", Object.class), "mail"),
            CiphertextEncoding.marked("lk:"),
            Route.to(pool));
    RowGroups<?> groups = RowGroups.of(column);
    Set<String> first = new HashSet<>();

    for (int instance = 0; instance < 8; instance++) {
      Ranges<?> ranges = Ranges.ofAtMost(150, column);
      ranges.startAfter(null);
      List<String> ids = new ArrayList<>();
      while (!ranges.hasEnded()) {
        ranges.next(groups::in).orElseThrow().forEach(each -> ids.addAll(each.ids().apply(200)));
      }
      assertThat(ids).hasSize(200).doesNotHaveDuplicates();
      first.add(ids.get(0));
    }

    assertThat(first).hasSizeGreaterThan(2);
  }

  /** The oracle is the server's count of the pages of the same rows, selected by hand. */
  @Test
  void readsNoMoreOfACompositeKeyThanItsRange() {
    pool.setJdbcUrl(Database.POSTGRESQL.url());
    JdbcTemplate jdbc = new JdbcTemplate(pool);
    jdbc.execute("drop table if exists grouped");
    jdbc.execute("create table grouped (shop int, id int, mail text, primary key (shop, id))");
    jdbc.execute("insert into grouped select 1, n, 'plain' from generate_series(1, 100000) n");
    jdbc.execute("vacuum analyze grouped");
    IdColumns<List<Object>> id = IdColumns.of("shop", Object.class).and("id", Object.class);
    Ranges<List<Object>> ranges =
        Ranges.ofAtMost(
            1000,
            new Column<>(
                JdbcColumnSql.of("grouped", id, "mail"), CiphertextEncoding.NONE, Route.to(pool)));
    ranges.startAfter(List.of(1L, 5000L));

    long pages = ranges.next(range -> pages(range, jdbc)).orElseThrow();

    assertThat(ranges.areScattered()).isTrue();
    assertThat(pages)
        .isLessThan(2 * pages(Filter.of("shop = 1 and id > 5000 and id <= 6000"), jdbc));
  }

  private static long pages(Filter rows, JdbcTemplate jdbc) {
    String plan =
        jdbc.queryForObject(
            "explain (analyze, buffers, format json) select max(mail) from grouped where true"
                + rows.appended(),
            String.class,
            rows.parameters().toArray());
    JsonNode top = new JsonMapper().readTree(plan).at("/0/Plan");
    return top.get("Shared Hit Blocks").asLong() + top.get("Shared Read Blocks").asLong();
  }

  private List<String> ids(Predicate<Kind> selected) {
    return indexes.keySet().stream()
        .filter(selected)
        .flatMap(kind -> indexes.get(kind).stream())
        .toList();
  }

  private Object[] row(int id, boolean isText) {
    Content content = List.of(Content.values()).get(random.nextInt(3));
    long key = content == Content.CIPHERTEXT ? anyKey() : KeyIds.NONE;
    long indexKey = random.nextInt(3) == 0 ? KeyIds.NONE : anyKey();
    Object value =
        switch (content) {
          case NULL -> null;
          case PLAINTEXT ->
              isText ? List.of("", "LK:AQAAAAcA", "é@x", "lk").get(id % 4) : output(7, 16);
          case CIPHERTEXT -> isText ? text(key) : output(key, 40);
        };
    byte[] index = indexKey == KeyIds.NONE ? null : output(indexKey, 21);
    if (value != null) {
      add(values, new Kind(content, key), List.of("" + id));
    }
    if (value != null || index != null) {
      add(indexes, new Kind(content, indexKey), List.of("" + id));
    }
    return new Object[] {id, value, index, index == null ? null : HexFormat.of().formatHex(index)};
  }

  private long anyKey() {
    return KEYS.get(random.nextInt(KEYS.size()));
  }

  private byte[] output(long key, int size) {
    byte[] bytes = new byte[size];
    random.nextBytes(bytes);
    ByteBuffer.wrap(bytes).put((byte) 1).putInt((int) key);
    return bytes;
  }

  private static JdbcColumnSql<Integer> sql(String name) {
    return JdbcColumnSql.of("grouped", IdColumns.of("id", Integer.class), name);
  }

  private Column<Integer> column(JdbcColumnSql<Integer> sql, CiphertextEncoding encoding) {
    return new Column<>(sql, encoding, Route.to(pool));
  }

  private static Map<Kind, Set<String>> groups(Column<Integer> column) {
    RowGroups<Integer> groups = RowGroups.of(column);
    Map<Kind, Set<String>> found = new HashMap<>();
    Ranges<Integer> ranges = Ranges.ofAtMost(50, column);
    assertThat(ranges.isLarge()).isTrue();
    ranges.startAfter(null);
    while (!ranges.hasEnded()) {
      List<RowGroups.Group> range = ranges.next(groups::in).orElseThrow();
      assertThat(range.stream().mapToLong(RowGroups.Group::rows).sum()).isLessThanOrEqualTo(50);
      for (RowGroups.Group each : range) {
        List<String> ids = each.ids().apply(120);
        assertThat(ids).hasSize((int) each.rows());
        add(found, new Kind(each.content(), each.key()), ids);
      }
    }
    return found;
  }

  private static Map<Kind, Set<String>> groups(TableGroups table, Column<Integer> column) {
    Map<Kind, Set<String>> found = new HashMap<>();
    for (TableGroups.Range range : table.of(column).orElseThrow()) {
      for (RowGroups.Group each : range.groups()) {
        List<String> ids = each.ids().apply(120);
        assertThat(ids).hasSize((int) each.rows()).hasSizeLessThanOrEqualTo(50);
        add(found, new Kind(each.content(), each.key()), ids);
      }
    }
    return found;
  }

  private static void add(Map<Kind, Set<String>> groups, Kind kind, List<String> ids) {
    Set<String> group = groups.computeIfAbsent(kind, it -> new HashSet<>());
    ids.forEach(id -> assertThat(group.add(id)).as("row %s is new", id).isTrue());
  }
}
