package dev.latchkey.reencryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.IdColumns.AnyType;
import dev.latchkey.reencryption.internal.jdbc.Ranges;
import dev.latchkey.test.internal.RotatingKeyset;
import dev.latchkey.test.internal.database.SessionCounters;
import java.lang.reflect.Proxy;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Tables whose key begins with another column than the declared ID, or is not a number. */
class IndexedKeyIntegrationTests {

  private static final int ROWS = 40;
  private static final int BATCH = 7;

  private final RotatingKeyset keys = new RotatingKeyset("AES256_GCM");
  private Database database = Database.POSTGRESQL;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
    POSTGRESQL | int not null         | ? % 3                                  | true
    POSTGRESQL | text not null        | concat('t', ? % 3)                     | true
    POSTGRESQL | char(5) not null     | concat('t', ? % 3)                     | true
    POSTGRESQL | uuid not null        | md5((? % 30)::text)::uuid              | true
    POSTGRESQL | bytea not null       | int4send(? % 3 - 1)                    | true
    POSTGRESQL | date not null        | date '2026-03-29' - ? % 3              | true
    POSTGRESQL | timestamp not null   | now() - ? * interval '1 microsecond'   | true
    POSTGRESQL | timestamptz not null | now() - ? * interval '1 day'           | true
    POSTGRESQL | int                  | nullif(? % 3, 0)                       | false
    POSTGRESQL | real not null        | ? % 3 / 10.0                           | false
    POSTGRESQL | region not null      | (enum_range(null::region))[1 + ? % 2]  | false
    MARIADB    | varchar(9) not null  | elt(1 + ? % 3, 'a', 'A', 'b')          | true
    MARIADB    | binary(16) not null  | unhex(concat('F', ? % 3))              | true
    MARIADB    | tinyint(1) not null  | ? % 3                                  | false
    H2         | varchar(9) not null  | concat('t', mod(cast(? as int), 3))    | true
    """)
  void visitsEachRowOnceWhenAnotherInstanceResumesAfterEachBatch(
      Database server, String type, String tenant, boolean followsKey)
      throws GeneralSecurityException {
    database = server;
    if (type.startsWith("region")) {
      database.execute(
          "drop type if exists region cascade", "create type region as enum ('us', 'eu')");
    }
    fill(type, tenant);
    Column<?> column = alongIndex(names(database.dataSource()));
    assertThat(column.sql().hasOtherKey()).isEqualTo(followsKey);

    JobProgress progress = JobProgress.NONE;
    for (int instance = 0; instance < ROWS && !progress.complete(); instance++) {
      progress = oneBatch(job(), progress);
    }

    assertDone(progress);
    assertThat(progress.read()).isEqualTo(ROWS);
    for (int size : List.of(1, BATCH, ROWS)) {
      assertThat(idsInRanges(column, size)).hasSize(ROWS).doesNotHaveDuplicates();
    }
  }

  /** The times include the hour that Europe skips in spring. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
    POSTGRESQL | bytea        | int4send(? - 20)
    POSTGRESQL | date         | date '2026-03-29' - ?
    POSTGRESQL | timestamp    | timestamp '2026-03-29 01:00' + ? * interval '300.000001 seconds'
    POSTGRESQL | timestamptz  | timestamptz '2026-03-29 00:00Z' + ? * interval '300.000001 seconds'
    MARIADB    | binary(16)   | unhex(md5(?))
    MARIADB    | datetime(6)  | timestamp '2026-03-29 01:00:00.000001' + interval ? * 5 minute
    MARIADB    | timestamp(6) | timestamp '2026-01-29 01:00:00.000001' + interval ? * 5 minute
    H2         | timestamp    | dateadd(minute, cast(? as int) * 5, timestamp '2026-03-29 01:00:00')
    """)
  void resumesAtTheNextRowWhenTheIdIsATimeOrBytes(Database server, String type, String id)
      throws GeneralSecurityException {
    database = server;
    database.create("(id %s primary key, name %s)".formatted(type, database.bytes()));
    for (int row = 1; row <= ROWS; row++) {
      byte[] name = keys.aead().encrypt(new byte[1], new byte[0]);
      database.jdbc().update("insert into person values (" + id + ", ?)", row, name);
    }
    keys.rotate();
    JdbcColumn<?> names =
        JdbcColumn.of(database.dataSource(), "person", "id", AnyType.class, "name");

    JobProgress progress = JobProgress.NONE;
    for (int instance = 0; instance < ROWS && !progress.complete(); instance++) {
      progress = oneBatch(Reencryption.of(keys.reencryptor(), names).withBatch(BATCH), progress);
    }

    assertDone(progress);
    assertThat(progress.read()).isEqualTo(ROWS);
  }

  /** A stored position may have only the ID, as it does while the ID has an index. */
  @Test
  void resumesARunThatStoppedAtAnId() throws GeneralSecurityException {
    fill("int not null", "? % 3");
    database.execute("create index by_id on person (id)");
    JobProgress earlier = oneBatch(job(), JobProgress.NONE);
    assertThat(earlier.position()).isEqualTo(Position.of("rows of person.name", (long) BATCH));
    database.execute("drop index by_id");

    JobProgress end = finish(job(), earlier);

    assertDone(end);
    assertThat(end.read()).isEqualTo(ROWS);
  }

  @Test
  void skipsNoRowWhenTheOrderChangesDuringARun() throws GeneralSecurityException {
    fill("int not null", "? % 3");
    JobProgress earlier = oneBatch(job(), JobProgress.NONE);
    assertThat(earlier.position().id()).as("what an earlier release reads").isNull();
    database.execute("create index on person (id)");

    assertDone(finish(job(), earlier));
  }

  @Test
  void keepsTheOrderOfIdsWhenTheApplicationReceivesPositions() throws GeneralSecurityException {
    fill("int not null", "? % 3");
    List<Long> positions = new ArrayList<>();

    assertDone(finish(job().onProgress(it -> positions.add(it.position())), JobProgress.NONE));

    assertThat(positions).containsExactly(7L, 14L, 21L, 28L, 35L, 40L);
  }

  @Test
  void keepsTheOrderOfIdsWhenTheDatabaseMaySortDifferently() throws GeneralSecurityException {
    database = Database.H2;
    fill("varchar(9) not null", "concat('t', cast(? as int))");
    Watched other = new Watched(database.dataSource());
    assertThat(alongIndex(names(other.dataSource())).sql().hasOtherKey()).isTrue();

    other.product = "Other";

    assertThat(alongIndex(names(other.dataSource())).sql().hasOtherKey()).isFalse();
  }

  @Test
  void namesAFailedRowByItsIdAndNoticesItsRepair() throws GeneralSecurityException {
    fill("int not null", "? % 3");
    database.execute("update person set name = name || 'x'::bytea where id = 5");

    FailedRow failed = finish(job(), JobProgress.NONE).columns().get(0).failures().get(0);

    assertThat(failed.id()).isEqualTo("5");
    assertThat(job().isDone(failed.place())).isFalse();
    database.execute("delete from person where id = 5");
    assertThat(job().isDone(failed.place())).isTrue();
  }

  /** The twin has the same rows, and a plain key. The server counts what it reads. */
  @ParameterizedTest
  @CsvSource({"id, true", "id, false", "tenant id, false", "id tenant, true"})
  void readsAboutAsMuchAsWithAPlainKey(String declared, boolean isPartitioned) throws Exception {
    fillLarge("id", false);
    long part = entries("id", this::readPart);
    long run = entries("id", this::run);

    fillLarge("tenant, id", isPartitioned);

    assertThat(entries(declared, this::readPart)).isLessThan(3 * part);
    assertThat(entries(declared, this::run)).isLessThan(2 * run);
  }

  @Test
  void followsTheKeyWhenOnlyOnePartitionHasAnIndexOnTheId() throws GeneralSecurityException {
    fillLarge("tenant, id", true);

    database.execute("create index on person_0 (id)");
    assertThat(alongIndex(names(database.dataSource())).sql().hasOtherKey()).isTrue();

    database.execute("create index on person (id)");
    assertThat(alongIndex(names(database.dataSource())).sql().hasOtherKey()).isFalse();
  }

  private void fillLarge(String key, boolean isPartitioned) throws GeneralSecurityException {
    database.create(
        "(tenant int, id bigint, name bytea, primary key (%s)) %s"
            .formatted(key, isPartitioned ? "partition by list (tenant)" : ""));
    for (int tenant = 0; isPartitioned && tenant < 2; tenant++) {
      database.execute(
          "create table person_%1$s partition of person for values in (%1$s)".formatted(tenant));
    }
    database
        .jdbc()
        .update(
            "insert into person select n % 2, n, ? from generate_series(1, 20000) n", encrypted(0));
    database.execute("vacuum analyze person");
  }

  private void readPart(JdbcColumn<?> names) {
    Column<?> column = alongIndex(names);
    Ranges<?> ranges = Ranges.ofAtMost(200, column);
    ranges.startAfter(null);
    while (ranges.passed() < 1000) {
      nextIds(ranges, column);
    }
  }

  private void run(JdbcColumn<?> names) {
    assertThat(finish(Reencryption.of(keys.reencryptor(), names), JobProgress.NONE).read())
        .isEqualTo(20_000);
  }

  /** Keeps all work in one transaction, whose counters are exact. */
  private long entries(String declared, Consumer<JdbcColumn<?>> work) throws SQLException {
    try (Connection connection = database.dataSource().getConnection()) {
      connection.setAutoCommit(false);
      Set<String> ignored = Set.of("setAutoCommit", "commit", "rollback", "close");
      DataSource single =
          new DelegatingDataSource(database.dataSource()) {
            @Override
            public Connection getConnection() {
              return (Connection)
                  Proxy.newProxyInstance(
                      getClass().getClassLoader(),
                      new Class<?>[] {Connection.class},
                      (proxy, method, arguments) ->
                          ignored.contains(method.getName())
                              ? null
                              : method.invoke(connection, arguments));
            }
          };
      String[] id = declared.split(" ", -1);
      JdbcColumn<?> names = JdbcColumn.of(single, "person", id[0], Object.class, "name");
      long before = SessionCounters.rowsRead(connection);
      work.accept(id.length == 1 ? names : names.withIdColumn(id[1], Object.class));
      return SessionCounters.rowsRead(connection) - before;
    }
  }

  private static List<Long> idsInRanges(Column<?> column, int size) {
    Ranges<?> ranges = Ranges.ofAtMost(size, column);
    ranges.startAfter(null);
    List<Long> ids = new ArrayList<>();
    while (!ranges.hasEnded()) {
      List<Long> next = nextIds(ranges, column);
      assertThat(next).hasSizeLessThanOrEqualTo(size);
      ids.addAll(next);
    }
    return ids;
  }

  private static List<Long> nextIds(Ranges<?> ranges, Column<?> column) {
    JdbcTemplate jdbc = new JdbcTemplate(column.route().dataSource());
    return ranges
        .next(
            it ->
                jdbc.queryForList(
                    "select id from person where 1 = 1" + it.appended(),
                    Long.class,
                    it.parameters().toArray()))
        .orElseThrow();
  }

  private static Column<?> alongIndex(JdbcColumn<?> names) {
    return names.source().allRows().get(0).column().alongIndex();
  }

  private void fill(String type, String tenant) throws GeneralSecurityException {
    database.create(
        "(tenant %s, id bigint not null, name %s, unique (tenant, id))"
            .formatted(type, database.bytes()));
    for (int id = 1; id <= ROWS; id++) {
      database
          .jdbc()
          .update("insert into person values (" + tenant + ", ?, ?)", id, id, encrypted(id));
    }
    keys.rotate();
  }

  private byte[] encrypted(long id) throws GeneralSecurityException {
    return keys.aead().encrypt(new byte[1], Long.toString(id).getBytes(UTF_8));
  }

  private static JdbcColumn<Long> names(DataSource source) {
    return JdbcColumn.of(source, "person", "id", Long.class, "name")
        .withAssociatedData(id -> id.toString().getBytes(UTF_8));
  }

  private Reencryption<Long> job() {
    return Reencryption.of(keys.reencryptor(), names(database.dataSource())).withBatch(BATCH);
  }

  /** Returns the progress as the next instance reads it. */
  private static JobProgress oneBatch(Reencryption<?> job, JobProgress earlier) {
    ReencryptionWork work = new ReencryptionWork(List.of(job), earlier);
    work.stop();
    work.run();
    var _ = Thread.interrupted();
    return JobState.read(JobState.requested("alice", Instant.EPOCH).with(work.progress()).write())
        .progress();
  }

  private static JobProgress finish(Reencryption<?> job, JobProgress earlier) {
    ReencryptionWork work = new ReencryptionWork(List.of(job), earlier);
    work.run();
    return work.progress();
  }

  private void assertDone(JobProgress progress) {
    assertThat(progress.complete()).as("%s", progress.problem()).isTrue();
    assertThat(database.jdbc().queryForList("select name from person", byte[].class))
        .hasSize(ROWS)
        .allMatch(keys.reencryptor()::usesPrimaryKey);
  }
}
