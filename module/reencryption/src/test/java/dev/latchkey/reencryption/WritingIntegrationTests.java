package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.Database.H2;
import static dev.latchkey.reencryption.Database.LENIENT_MARIADB;
import static dev.latchkey.reencryption.Database.MARIADB;
import static dev.latchkey.reencryption.Database.POSTGRESQL;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.Ciphertexts.Replacement;
import dev.latchkey.test.internal.RotatingKeyset;
import dev.latchkey.test.internal.database.MariaDbServer;
import dev.latchkey.test.internal.database.SessionCounters;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionTemplate;

/** A run overwrites no change, and stores nothing but what it has read back. */
@ExtendWith(OutputCaptureExtension.class)
final class WritingIntegrationTests {

  private final Texts texts = new Texts();

  @ParameterizedTest
  @EnumSource
  void overwritesNoChangeThatTheCollationIgnores(Database database) throws Exception {
    assertOverwritesNoChange(database, database.dataSource(), database.lenientText(), "");
  }

  @ParameterizedTest
  @EnumSource(names = {"MARIADB", "H2"})
  void overwritesNoChangeWhenTheDriverCountsNoRows(Database database) throws Exception {
    Watched driver = new Watched(database.dataSource());
    driver.hidesUpdateCounts = true;

    assertOverwritesNoChange(database, driver.dataSource(), database.lenientText(), "");
  }

  @Test
  void overwritesNoChangeWhenTheIdIsText() throws Exception {
    POSTGRESQL.create("(id text primary key, name %s)".formatted(POSTGRESQL.lenientText()));
    POSTGRESQL.execute("insert into person values ('a', 'smith'), ('b', 'smith')");
    texts.meanwhile = () -> POSTGRESQL.execute("update person set name = 'Smith' where id = 'a'");
    JdbcColumn<String> column =
        JdbcColumn.of(POSTGRESQL.dataSource(), "person", "id", String.class, "name");

    assertThat(Reencryption.of(texts, column.asMarkedText("lk:")).run().reencrypted()).isOne();
    assertThat(stored(POSTGRESQL)).startsWith("Smith");
  }

  @Test
  void overwritesNoChangeWhenTheTableHasNoTransactions() throws Exception {
    assertOverwritesNoChange(
        LENIENT_MARIADB, LENIENT_MARIADB.dataSource(), "text", "engine MyISAM");
  }

  @Test
  void overwritesNoChangeWhenTheDatabaseIsUnknown() throws Exception {
    Watched other = new Watched(H2.dataSource());
    other.product = "Other";

    assertOverwritesNoChange(H2, other.dataSource(), "clob", "");
    assertThat(other.statements).anyMatch(each -> each.startsWith("update person set name = name"));
  }

  private void assertOverwritesNoChange(
      Database database, DataSource dataSource, String type, String options) throws Exception {
    database.create("(id bigint primary key, name %s) %s".formatted(type, options));
    insert(database, "smith", "smith", "smith", "müller", "smith");
    texts.meanwhile =
        () ->
            database.execute(
                "update person set name = 'Smith' where id = 1",
                "update person set name = 'smith ' where id = 2",
                "update person set name = 'smíth' where id = 3",
                "delete from person where id = 5");

    Progress<Long> end = Reencryption.of(texts, names(dataSource)).run();

    assertThat(List.of(end.reencrypted(), end.overtaken(), end.failed()))
        .containsExactly(1L, 4L, 0L);
    assertThat(stored(database)).startsWith("Smith", "smith ", "smíth");
    assertThat(texts.decrypt(stored(database).get(3))).isEqualTo("müller");
  }

  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL, varchar(255),",
    "POSTGRESQL, char(255),",
    "H2, varchar(255),",
    "H2, char(255),",
    "MARIADB, varchar(255),",
    "LENIENT_MARIADB, varchar(255),",
    "LENIENT_MARIADB, char(255),",
    "LENIENT_MARIADB, tinytext,",
    "LENIENT_MARIADB, varchar(255), engine MyISAM",
    "LENIENT_MARIADB, tinytext, engine Aria"
  })
  void leavesARowAndGoesOnWhenItsCiphertextDoesNotFit(
      Database database, String type, String options, CapturedOutput log) throws Exception {
    database.create(
        "(id bigint primary key, name %s) %s".formatted(type, options == null ? "" : options));
    String tooLong = "canary".repeat(34);
    insert(database, "a", tooLong, "c", "d");
    Reencryption<Long> names = Reencryption.of(texts, names(database.dataSource())).withBatch(3);
    if (type.equals("char(255)") && database != LENIENT_MARIADB) { // without its padding
      database.jdbc().update("update person set name = ? where id <> 2", texts.encrypt("d"));
      texts.keys.rotate();
    }

    Progress<Long> end = names.run();

    assertThat(end.complete()).isTrue();
    assertThat(List.of(end.reencrypted(), end.overtaken(), end.failed()))
        .containsExactly(3L, 0L, 1L);
    assertThat(stored(database).get(1).strip()).isEqualTo(tooLong);
    assertThat(texts.decrypt(stored(database).get(3))).isEqualTo("d");
    assertThat(ownLines(log))
        .contains(
            "Cannot write ID 2 of the rows of person.name: value too long",
            "1 failed to be written")
        .doesNotContain("canary");
    assertThat(names.run().current()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"H2,", "MARIADB,", "LENIENT_MARIADB, engine MyISAM"})
  void writesNothingWhenTheColumnPadsBytes(Database database, String options) {
    database.create(
        "(id bigint primary key, name text, idx binary(32)) " + (options == null ? "" : options));
    insert(database, "a", "b");

    assertThat(index(database).run().failed()).isEqualTo(2);
    assertThat(indexes(database)).containsOnlyNulls();
  }

  @ParameterizedTest
  @EnumSource
  void leavesARowAndGoesOnWhenAConstraintRefusesIt(Database database, CapturedOutput log) {
    database.create(
        "(id bigint primary key, name varchar(200), idx %s unique, check (id <> 4 or idx is null))"
            .formatted(database.bytes()));
    insert(database, "a", "b", "a", "d", "e");

    Progress<Long> end = index(database).run();

    assertThat(List.of(end.reencrypted(), end.overtaken(), end.failed()))
        .containsExactly(3L, 0L, 2L);
    assertThat(indexes(database)).containsExactly("#a", "#b", null, null, "#e");
    assertThat(log)
        .contains("Cannot write ID 3 of the rows of person.idx: a unique index")
        .contains("Cannot write ID 4 of the rows of person.idx: a constraint");
  }

  @ParameterizedTest
  @CsvSource({
    "new.name = lower(new.name), stores another value",
    "return null, ignores the update",
    "raise exception '%' ; , a trigger refuses"
  })
  void leavesARowWhenATriggerInterferes(String action, String reason, CapturedOutput log) {
    POSTGRESQL.create("(id bigint primary key, name text)");
    POSTGRESQL.execute(
        "create or replace function interfere() returns trigger language plpgsql as $$ begin"
            + " if new.id = 2 then %s; end if; return new; end $$"
                .formatted(action.replace(" ;", ", old.name")),
        "create trigger t before update on person for each row execute function interfere()");
    insert(POSTGRESQL, "a", "canary", "c");

    Progress<Long> end =
        Reencryption.of(texts, names(POSTGRESQL.dataSource()))
            .withAllowedTriggers(List.of("t"))
            .run();

    assertThat(List.of(end.reencrypted(), end.failed())).containsExactly(2L, 1L);
    assertThat(stored(POSTGRESQL).get(1)).isEqualTo("canary");
    assertThat(ownLines(log)).contains(reason).doesNotContain("canary");
  }

  /** Without the log of the server, which the test's process relays. */
  private static String ownLines(CapturedOutput log) {
    return log.getAll().replaceAll("(?m)^.*EmbeddedPostgres -- .*$", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"InnoDB", "MyISAM"})
  void keepsTheValueWhenATriggerCutsIt(String engine) {
    LENIENT_MARIADB.create("(id bigint primary key, name text) engine " + engine);
    LENIENT_MARIADB.execute(
        "create trigger cut before update on person for each row set new.name = left(new.name, 20)");
    insert(LENIENT_MARIADB, "a", "b");

    assertThat(
            Reencryption.of(texts, names(LENIENT_MARIADB.dataSource()))
                .withAllowedTriggers(List.of("cut"))
                .run()
                .failed())
        .isEqualTo(2);
    assertThat(stored(LENIENT_MARIADB)).containsExactly("a", "b");
  }

  @Test
  void writesATableWithoutTransactionsOnlyIfItsTriggersAreVisible(CapturedOutput log) {
    MARIADB.create("(id bigint primary key, name text) engine MyISAM");
    MARIADB.execute(
        "create or replace user scribe identified by 'scribe'",
        "grant select, update on shop.* to scribe");
    insert(MARIADB, "a");
    DataSource scribe =
        new DriverManagerDataSource(MariaDbServer.shared().url(), "scribe", "scribe");

    assertThat(Reencryption.of(texts, names(scribe)).run().failed()).isOne();
    assertThat(log).contains("this user cannot see triggers");

    MARIADB.execute("grant trigger on shop.person to scribe");
    assertThat(Reencryption.of(texts, names(scribe)).run().reencrypted()).isOne();
  }

  @ParameterizedTest
  @EnumSource
  void comparesTheSourceAndClearsAnIndexWithoutOne(Database database) {
    database.create(
        "(id bigint primary key, name %s, idx %s)"
            .formatted(database.lenientText(), database.bytes()));
    insert(database, "smith", "b", "c", "d", "e");
    byte[] stale = {1, 0, 0, 0, 7};
    database.jdbc().update("update person set idx = ? where id > 1", (Object) stale);
    database.execute("update person set name = null where id in (3, 4)");
    texts.meanwhile =
        () ->
            database.execute(
                "update person set name = 'Smith' where id = 1",
                "update person set name = '' where id = 4");

    Progress<Long> end = index(database).run();

    assertThat(List.of(end.reencrypted(), end.overtaken(), end.failed()))
        .containsExactly(3L, 2L, 0L);
    assertThat(indexes(database)).containsExactly(null, "#b", null, new String(stale, UTF_8), "#e");
    assertThat(index(database).run().current()).isEqualTo(2);
    assertThat(indexes(database)).containsExactly("#Smith", "#b", null, "#", "#e");
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void comparesASourceThatIsNotText(Database database) {
    database.create("(id bigint primary key, name float, idx %s)".formatted(database.bytes()));
    database.execute("insert into person (id, name) values (1, 0.1), (2, 0.2)");
    texts.meanwhile = () -> database.execute("update person set name = 0.3 where id = 2");

    assertThat(index(database).run().overtaken()).isEqualTo(1);
    assertThat(indexes(database)).containsExactly("#0.1", null);
  }

  @Test
  void comparesTheSourceWhenCalledDirectly() {
    H2.create("(id bigint primary key, name text, idx varbinary(9))");
    insert(H2, "a", "b");
    JdbcColumn<Long> column =
        JdbcColumn.of(H2.dataSource(), "person", "id", Long.class, "idx").computedFrom("name");
    Ciphertext<Long> first = column.after(null, 5).next();
    Ciphertext<Long> second = column.after(1L, 5).next();
    H2.execute("update person set name = 'c' where id = 2");
    byte[] index = "#".getBytes(UTF_8);

    assertThat(
            column.replace(
                List.of(new Replacement<>(first, index), new Replacement<>(second, index))))
        .isOne();
    assertThat(indexes(H2)).containsExactly("#", null);
  }

  @Test
  void failsOnlyTheRowWhoseAssociatedDataIsUnknown(CapturedOutput log) throws Exception {
    H2.create("(id bigint primary key, name text)");
    insert(H2, texts.encrypt("a"), texts.encrypt("b"));
    long old = texts.primaryKeyId();
    texts.keys.rotate();
    Reencryption<Long> names =
        Reencryption.of(
            texts,
            names(H2.dataSource())
                .withAssociatedData(id -> new byte[id == 1 ? Integer.parseInt("canary") : 0]));

    assertThat(names.countByKey().of(old)).isEqualTo(2);
    assertThat(names.run().failed()).isOne();
    assertThat(names.count(RotatingKeyset.ID, old)).isOne();
    assertThat(ownLines(log))
        .contains("associated data of ID 1 of the rows of person.name")
        .doesNotContain("canary");
  }

  @ParameterizedTest
  @EnumSource
  void writesRowsWhoseIdsAreBytesAndSeveralColumns(Database database, CapturedOutput log) {
    database.create(
        "(a %s, b int, c int, name varchar(60), primary key (a, b, c))"
            .formatted(database.bytes()));
    for (int i = 0; i < 12; i++) {
      database
          .jdbc()
          .update(
              "insert into person values (?, ?, ?, ?)",
              new byte[] {(byte) (i % 3 * 127)},
              i % 2,
              i,
              i == 5 ? "x".repeat(60) : "x");
    }
    JdbcColumn<List<Object>> column =
        JdbcColumn.of(database.dataSource(), "person", "a", byte[].class, "name")
            .withIdColumn("b", Integer.class)
            .withIdColumn("c", Object.class)
            .asMarkedText("lk:");

    Progress<List<Object>> end = Reencryption.of(texts, column).withBatch(5).run();

    assertThat(List.of(end.read(), end.reencrypted(), end.failed())).containsExactly(12L, 11L, 1L);
    assertThat(log).contains("Cannot write ID [0xfe, 1, 5] of");
  }

  @Test
  void writesRowsWhoseIdsHaveNoEquals() {
    POSTGRESQL.create("(id int[] primary key, name text)");
    POSTGRESQL.execute("insert into person select array[n], 'x' from generate_series(1, 5) n");
    JdbcColumn<Object> column =
        JdbcColumn.of(POSTGRESQL.dataSource(), "person", "id", Object.class, "name");

    assertThat(Reencryption.of(texts, column.asMarkedText("lk:")).withBatch(2).run().reencrypted())
        .isEqualTo(5);
  }

  @ParameterizedTest
  @EnumSource
  void logsNoValueWhenTheColumnIsPartOfTheId(Database database, CapturedOutput log) {
    database.create("(id bigint, name varchar(60))");
    insert(database, "a", "canary".repeat(10), "c");
    JdbcColumn<List<Object>> column =
        names(database.dataSource()).withIdColumn("name", Object.class);

    assertThat(Reencryption.of(texts, column).run().reencrypted()).isEqualTo(2);
    assertThat(ownLines(log)).contains("Cannot write ID [2, ***] of").doesNotContain("canary");
  }

  @ParameterizedTest
  @EnumSource
  void givesEqualRowsWithoutAKeyCiphertextsOfTheirOwn(Database database)
      throws GeneralSecurityException {
    database.create("(id bigint, name varchar(200))");
    database.execute("insert into person values (1, 'x'), (1, 'x'), (1, 'x'), (1, 'y'), (2, 'x')");
    Reencryption<List<Object>> names =
        Reencryption.of(texts, names(database.dataSource()).withIdColumn("name", Object.class))
            .withBatch(2);

    assertThat(names.countByKey().unknown()).isEqualTo(5);
    assertThat(names.run().reencrypted()).isEqualTo(5);

    List<String> opened = new ArrayList<>();
    for (String each : stored(database)) {
      opened.add(texts.decrypt(each));
    }
    assertThat(opened).containsExactlyInAnyOrder("x", "x", "x", "y", "x");
    assertThat(stored(database)).doesNotHaveDuplicates();
  }

  @ParameterizedTest
  @EnumSource
  void failsWhenAPageEndsBetweenIdsThatOnlyTheDatabaseFindsEqual(Database database) {
    database.create("(id %s, name text)".formatted(database.lenientText()));
    database.execute("insert into person values ('a', 'x'), ('b', 'x'), ('B', 'x'), ('c', 'x')");
    JdbcColumn<String> column =
        JdbcColumn.of(database.dataSource(), "person", "id", String.class, "name");

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(Reencryption.of(texts, column.asMarkedText("lk:")).withBatch(2)::countByKey)
        .withMessage("Two rows of person have the same id");
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void commitsWhenThePoolHasAutoCommitOff(Database database) throws GeneralSecurityException {
    database.create("(id bigint primary key, name text)");
    insert(database, "a", "b");
    try (HikariDataSource pool = database.pool()) {
      pool.setAutoCommit(false);
      pool.setMaximumPoolSize(1);

      assertThat(Reencryption.of(texts, names(pool)).run().reencrypted()).isEqualTo(2);
      assertThat(texts.decrypt(stored(database).get(0))).isEqualTo("a");
    }
  }

  @Test
  void leavesTheTransactionOfTheCallerAlone() {
    MARIADB.create("(id bigint primary key, name text)");
    MARIADB.execute("create or replace table visit (id int)");
    insert(MARIADB, "a");
    DataSource joining = new TransactionAwareDataSourceProxy(MARIADB.dataSource());

    new TransactionTemplate(new DataSourceTransactionManager(joining))
        .executeWithoutResult(
            transaction -> {
              new JdbcTemplate(joining).update("insert into visit values (1)");
              assertThatExceptionOfType(LatchkeyException.class)
                  .isThrownBy(Reencryption.of(texts, names(new DelegatingDataSource(joining)))::run)
                  .withMessageContaining("the caller's transaction");
              assertThat(Reencryption.of(texts, names(joining)).run().reencrypted()).isOne();
              assertThat(new JdbcTemplate(joining).queryForList("select * from visit")).hasSize(1);
              transaction.setRollbackOnly();
            });

    assertThat(MARIADB.jdbc().queryForList("select * from visit")).isEmpty();
    assertThat(stored(MARIADB).get(0)).startsWith("lk:");
  }

  @Test
  void keepsTheTimestampOfARowWhoseSourceIsANumber() throws Exception {
    MARIADB.create(
        "(id bigint primary key, name int, idx varbinary(9),"
            + " changed datetime default '2020-01-01' on update current_timestamp)");
    insert(MARIADB, "7", "8");

    assertThat(index(MARIADB).run().reencrypted()).isEqualTo(2);

    assertThat(MARIADB.jdbc().queryForList("select year(changed) from person", Integer.class))
        .containsExactly(2020, 2020);
  }

  @Test
  void sendsThreeStatementsForEachRowOfAUniqueColumn() throws SQLException {
    assertThat(statementsToEncrypt(60) - statementsToEncrypt(10)).isEqualTo(3 * 50);
  }

  private long statementsToEncrypt(int rows) throws SQLException {
    MARIADB.create("(id bigint primary key, name varchar(200) unique)");
    MARIADB.execute("insert into person select seq, seq from seq_1_to_" + rows);
    try (SingleConnectionDataSource one =
        new SingleConnectionDataSource(MariaDbServer.shared().url(), "root", "", true)) {
      assertThat(Reencryption.of(texts, names(one)).run().reencrypted()).isEqualTo(rows);
      return SessionCounters.statements(one.getConnection());
    }
  }

  @Test
  void rollsBackOnlyTheAlteredRowOfAUniqueColumnAndSelectsTheTenantForEachRow() {
    MARIADB.create("(id bigint primary key, name varchar(200) unique, tenant text)");
    insert(MARIADB, "a", "b", "c", "d");
    MARIADB.execute(
        "create trigger spoil before update on person for each row set new.name = if(new.id = 3, 'spoiled', new.name), new.tenant = @tenant, @tenant = null");
    Tenants tenants =
        Tenants.perTransaction(
            () -> List.of("one"),
            (tenant, connection) -> {
              try (Statement statement = connection.createStatement()) {
                statement.execute("set @tenant = 'one'");
              }
            });

    Progress<Long> end =
        Reencryption.of(texts, names(MARIADB.dataSource()).withTenants(tenants))
            .withAllowedTriggers(List.of("spoil"))
            .run();

    assertThat(List.of(end.reencrypted(), end.failed())).containsExactly(3L, 1L);
    assertThat(stored(MARIADB).get(2)).isEqualTo("c");
    assertThat(MARIADB.jdbc().queryForList("select tenant from person order by id", String.class))
        .containsExactly("one", "one", null, "one");
  }

  private Reencryption<Long> index(Database database) {
    return Reencryption.of(
        texts,
        JdbcColumn.of(database.dataSource(), "person", "id", Long.class, "idx")
            .computedFrom("name")
            .withAssociatedDataFrom(row -> ("#" + row.getString("name")).getBytes(UTF_8), "name"));
  }

  private static JdbcColumn<Long> names(DataSource dataSource) {
    return JdbcColumn.of(dataSource, "person", "id", Long.class, "name").asMarkedText("lk:");
  }

  private static void insert(Database database, String... names) {
    for (int i = 0; i < names.length; i++) {
      database.jdbc().update("insert into person (id, name) values (?, ?)", i + 1, names[i]);
    }
  }

  private static List<String> stored(Database database) {
    return database.jdbc().queryForList("select name from person order by id", String.class);
  }

  private static List<String> indexes(Database database) {
    return database
        .jdbc()
        .query(
            "select idx from person order by id",
            (row, number) -> row.getBytes(1) == null ? null : new String(row.getBytes(1), UTF_8));
  }
}
