package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.reencryption.internal.count.IndexProbe;
import dev.latchkey.reencryption.internal.count.RowGroups;
import dev.latchkey.reencryption.internal.count.RowGroups.Content;
import dev.latchkey.reencryption.internal.sql.Column;
import dev.latchkey.reencryption.internal.sql.Ranges;
import java.nio.ByteBuffer;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The groups that a database forms are those from which the rows were generated. */
class RowGroupsIntegrationTests {

  private static final RowGroups.Format FORMAT = new RowGroups.Format("lk:", 33);

  private static final List<Long> KEYS = List.of(7L, 8L, 0x8000_0000L, 0xFFFF_FFFFL);

  private record Kind(Content content, long key) {}

  private final Random random = new Random(1);

  private final Map<Kind, Set<String>> values = new HashMap<>();

  private final Map<Kind, Set<String>> indexes = new HashMap<>();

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
    database.create(
        "(id int primary key, mail %s, hash %s, hex varchar(50))"
            .formatted(isText ? database.lenientText() : database.bytes(), database.bytes()));
    database
        .jdbc()
        .batchUpdate(
            "insert into person values (?, ?, ?, ?)",
            IntStream.range(0, 120).mapToObj(id -> row(id, isText)).toList());
    JdbcColumn<Integer> mail = column(database, "mail");
    JdbcColumn<Integer> hash = column(database, "hash").computedFrom("mail");
    JdbcColumn<Integer> readByLatchkey =
        column(database, "hex")
            .computedFrom("mail")
            .asText(HexFormat.of()::parseHex, HexFormat.of()::formatHex);

    assertThat(groups(isText ? mail.asMarkedText("lk:") : mail)).isEqualTo(values);
    assertThat(groups(hash)).isEqualTo(indexes);
    assertThat(groups(readByLatchkey)).isEqualTo(indexes);

    Set<Long> searched = Set.of(7L, 0xFFFF_FFFFL);
    IndexProbe probe =
        new IndexProbe(RowGroups.of(hash.source().visible().get(0), FORMAT), searched, 60);
    assertThat(probe.indexed(120))
        .containsExactlyInAnyOrderElementsOf(ids(kind -> searched.contains(kind.key)));
    assertThat(probe.unindexed(120))
        .containsExactlyInAnyOrderElementsOf(
            ids(kind -> kind.content == Content.CIPHERTEXT && !searched.contains(kind.key)));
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
          case CIPHERTEXT ->
              isText
                  ? "lk:" + Base64.getEncoder().encodeToString(output(key, 40))
                  : output(key, 40);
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

  private static JdbcColumn<Integer> column(Database database, String name) {
    return JdbcColumn.of(database.dataSource(), "person", "id", Integer.class, name);
  }

  private static Map<Kind, Set<String>> groups(JdbcColumn<Integer> stored) {
    Column<Integer> column = stored.source().visible().get(0);
    RowGroups<Integer> groups = RowGroups.of(column, FORMAT);
    Map<Kind, Set<String>> found = new HashMap<>();
    for (Ranges<Integer> ranges = Ranges.ofAtMost(50, column); !ranges.hasEnded(); ) {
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

  private static void add(Map<Kind, Set<String>> groups, Kind kind, List<String> ids) {
    Set<String> group = groups.computeIfAbsent(kind, it -> new HashSet<>());
    ids.forEach(id -> assertThat(group.add(id)).as("row %s is new", id).isTrue());
  }
}
