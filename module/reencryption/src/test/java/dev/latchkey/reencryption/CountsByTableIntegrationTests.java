package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.Database.H2;
import static dev.latchkey.reencryption.Database.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.rotation.KeyReferences;
import dev.latchkey.key.rotation.internal.column.SharedCount;
import dev.latchkey.test.internal.RotatingKeyset;
import java.security.GeneralSecurityException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The oracle is {@code countByKey}, which reads each column alone, and judges every value here. */
final class CountsByTableIntegrationTests {

  private static final int ROWS = 60;

  private final Texts texts = new Texts();
  private final List<Long> keys = new ArrayList<>();
  private final List<byte[]> ciphertexts = new ArrayList<>();
  private Watched watched = new Watched(H2.dataSource());
  private DataSource source = watched.dataSource();

  CountsByTableIntegrationTests() throws GeneralSecurityException {
    for (int key = 0; key < 3; key++) {
      texts.keys.rotate();
      keys.add(texts.primaryKeyId());
      ciphertexts.add(texts.keys.aead().encrypt(new byte[9], new byte[0]));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB", "H2"})
  void countsAllColumnsAndKeysWithOneStatement(Database database) {
    fill(database);
    List<Reencryption<Long>> columns = columns("person", column -> column);

    assertThat(countsAsTheOracle(columns)).hasSize(1);

    database.execute("update person set encoded = concat(' ', encoded) where id < 20");
    assertThat(countsAsTheOracle(columns)).hasSize(1 + keys.size());
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB", "H2"})
  void countsTheTotalsOfARunWithOneStatement(Database database) {
    fill(database);
    List<Part<?>> parts = new ArrayList<>();
    List<Reencryption<Long>> columns = new ArrayList<>(columns("person", column -> column));
    columns.add(Reencryption.of(texts, column("person", "bytes").computedFrom("name")));
    columns.forEach(each -> parts.add(new Part<>(each, each.rows().get(0), each.what())));

    Function<Part<?>, OptionalLong> totals = CountsByTable.totals(parts);

    for (Part<?> each : parts) {
      assertThat(totals.apply(each)).hasValue(rowsRead(each.rows()));
    }
    assertThat(scans()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB", "H2"})
  void countsTheOtherColumnsWhenOneCannotBeRead(Database database) {
    fill(database);
    List<Reencryption<Long>> columns = columns("person", column -> column);
    database.execute("alter table person drop column bytes");

    for (boolean stopsEarly : List.of(false, true)) {
      SharedCount count = begin(columns, List.of(keys.get(0)), stopsEarly);
      assertThatExceptionOfType(LatchkeyException.class)
          .isThrownBy(() -> count.count(columns.get(1), keys.get(0)))
          .withMessageContaining("person.bytes");
      assertThat(count.count(columns.get(0), keys.get(0)))
          .isEqualTo(stopsEarly ? 1 : columns.get(0).countByKey().of(keys.get(0)));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB", "H2"})
  void findsTheOnlyRowOfAKeyInAnyColumnAndFollowsIt(Database database) {
    fill(database);
    List<Reencryption<Long>> columns = columns("person", column -> column);
    String encoded = Base64.getEncoder().encodeToString(ciphertexts.get(0));
    List<Object> values = List.of("lk:" + encoded, ciphertexts.get(0), encoded, " " + encoded);
    String clear = "update person set name = 'plain', bytes = null, encoded = null";
    database.execute(clear);

    for (int i = 0; i < values.size(); i++) {
      Reencryption<Long> column = columns.get(Math.min(i, 2));
      String name = column.column().orElseThrow().sql().column();
      database
          .jdbc()
          .update("update person set %s = ? where id = 41".formatted(name), values.get(i));
      SharedCount.Row row = firstRow(columns);
      watched.statements.clear();

      assertThat(row.source()).isSameAs(column);
      assertThat(row.remains().getAsBoolean()).isTrue();
      assertThat(watched.statements)
          .filteredOn(it -> it.contains(" from person"))
          .singleElement()
          .asString()
          .contains("id = ?");
      database.execute(clear);
      assertThat(row.remains().getAsBoolean()).isFalse();
    }

    watched.statements.clear();
    SharedCount none = begin(columns, List.of(keys.get(0)), /* stopsEarly= */ true);
    assertThat(columns).allMatch(each -> none.count(each, keys.get(0)) == 0);
    assertThat(none.stoppedAt()).isEmpty();
    assertThat(scans()).hasSize(1);
  }

  @Test
  void keepsAKeyForARowWhoseIdIsMissingOrUnreadable() {
    fill(H2);
    H2.execute("alter table person add column other bigint");
    for (String id : List.of("other", "missing")) {
      Reencryption<Long> names =
          Reencryption.of(
              texts,
              JdbcColumn.of(H2.dataSource(), "person", id, Long.class, "name").asMarkedText("lk:"));

      assertThat(begin(List.of(names), List.of(keys.get(0)), true).count(names, keys.get(0)))
          .isPositive();
    }
  }

  @Test
  void sharesAStatementOnlyWithinATenant() {
    fill(H2);
    H2.execute("create view people as select * from person where mod(id, 3) = @tenant");
    List<String> names = new ArrayList<>(List.of("0", "1", "2"));
    Tenants tenants =
        Tenants.perTransaction(
            () -> names,
            (tenant, connection) -> {
              try (Statement statement = connection.createStatement()) {
                statement.execute("set @tenant = " + tenant);
              }
            });
    List<Reencryption<Long>> columns = columns("people", column -> column.withTenants(tenants));

    assertThat(countsAsTheOracle(columns)).hasSize(3);

    H2.execute("delete from person where mod(id, 3) < 2");
    SharedCount.Row row = firstRow(columns);
    assertThat(row.remains().getAsBoolean()).isTrue();
    names.remove("2");
    assertThat(row.remains().getAsBoolean()).isFalse();
  }

  /** The view cancels each statement that reads many rows, as a timeout does. */
  @Test
  void countsAndSearchesInRangesWhenTheDatabaseCancelsLongStatements() {
    fill(POSTGRESQL);
    POSTGRESQL.execute(
        "insert into person (id, name) select -n, 'plain' from generate_series(1, 2000) n",
        "delete from person where id >= 0 and id < 20",
        "cluster person using person_pkey",
        "analyze person",
        """
        create or replace function soon() returns boolean language plpgsql cost 0.001 as $$
        declare seen int := coalesce(nullif(current_setting('test.seen', true), ''), '0')::int + 1;
        begin
          if seen > 1500 then raise query_canceled; end if;
          return set_config('test.seen', seen::text, true) is not null;
        end $$""",
        "create view slow as select * from person where soon()");
    Tenants one = Tenants.of(() -> List.of("a"), (tenant, task) -> task.run());
    List<Reencryption<Long>> slow = columns("slow", column -> column.withTenants(one));
    List<Reencryption<Long>> fast = columns("person", column -> column);
    SharedCount count = begin(slow, keys, /* stopsEarly= */ false);

    for (int i = 0; i < slow.size(); i++) {
      assertThat(count.count(slow.get(i), keys.get(0)))
          .isEqualTo(fast.get(i).countByKey().of(keys.get(0)));
    }
    assertThat(scans()).anyMatch(it -> it.contains("count(case") && it.contains("id > ?"));
    assertThat(firstRow(slow).remains().getAsBoolean()).isTrue();
    assertThat(scans()).anyMatch(it -> it.startsWith("select case") && it.contains("id > ?"));
  }

  /** Returns the statements that have examined the values. */
  private List<String> countsAsTheOracle(List<Reencryption<Long>> columns) {
    List<Reencryption.KeyCounts> expected = columns.stream().map(Reencryption::countByKey).toList();
    watched.statements.clear();
    SharedCount count = begin(columns, keys, /* stopsEarly= */ false);
    for (int i = 0; i < columns.size(); i++) {
      for (long key : keys) {
        assertThat(count.count(columns.get(i), key))
            .isPositive()
            .isEqualTo(expected.get(i).of(key));
      }
    }
    return scans();
  }

  private SharedCount.Row firstRow(List<Reencryption<Long>> columns) {
    SharedCount count = begin(columns, List.of(keys.get(0)), /* stopsEarly= */ true);
    assertThat(columns.stream().anyMatch(each -> count.count(each, keys.get(0)) > 0)).isTrue();
    return count.stoppedAt().orElseThrow();
  }

  private static SharedCount begin(
      List<Reencryption<Long>> columns, List<Long> keys, boolean stopsEarly) {
    return new CountsByTable(
        RotatingKeyset.ID, List.<KeyReferences>copyOf(columns), keys, stopsEarly);
  }

  private List<String> scans() {
    return watched.statements.stream()
        .filter(
            it -> it.matches("select (h, )?(count\\(|case when ).* from (person|people|slow) .*"))
        .toList();
  }

  private static long rowsRead(Rows<?> rows) {
    List<Object> all = new ArrayList<>();
    rows.toCount(100).forEachRemaining(all::add);
    return all.size();
  }

  private List<Reencryption<Long>> columns(String table, UnaryOperator<JdbcColumn<Long>> options) {
    return List.of(
        Reencryption.of(texts, options.apply(column(table, "name").asMarkedText("lk:"))),
        Reencryption.of(texts.keys.reencryptor(), options.apply(column(table, "bytes"))),
        Reencryption.of(
            texts.keys.reencryptor(),
            options.apply(
                column(table, "encoded")
                    .asText(Base64.getDecoder()::decode, Base64.getEncoder()::encodeToString))));
  }

  private JdbcColumn<Long> column(String table, String name) {
    return JdbcColumn.of(source, table, "id", Long.class, name);
  }

  private void fill(Database database) {
    watched = new Watched(database.dataSource());
    source = watched.dataSource();
    database.create(
        "(id bigint primary key, name %1$s, bytes %2$s, encoded %1$s)"
            .formatted(database.lenientText(), database.bytes()));
    Random random = new Random(1);
    List<Object[]> rows = new ArrayList<>();
    for (int id = 0; id < ROWS; id++) {
      List<String> texts = new ArrayList<>();
      ciphertexts.forEach(each -> texts.add(Base64.getEncoder().encodeToString(each)));
      int name = random.nextInt(6);
      int bytes = random.nextInt(4);
      int encoded = random.nextInt(4);
      rows.add(
          new Object[] {
            id,
            name < 3 ? "lk:" + texts.get(name) : name == 3 ? null : "LK:" + texts.get(0),
            bytes < 3 ? ciphertexts.get(bytes) : null,
            encoded < 3 ? texts.get(encoded) : null
          });
    }
    database.jdbc().batchUpdate("insert into person values (?, ?, ?, ?)", rows);
  }
}
