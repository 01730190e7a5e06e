package dev.latchkey.reencryption;

import static dev.latchkey.reencryption.Database.POSTGRESQL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.LatchkeyException;
import dev.latchkey.test.internal.RotatingKeyset;
import dev.latchkey.test.internal.database.PostgresServer;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Rows that the database hides are unknown, not absent. */
final class HiddenRowsIntegrationTests {

  private static final String BY_TENANT = "tenant = current_setting('app.tenant', true)";

  private static final Tenants TENANTS =
      Tenants.perTransaction(
          () -> List.of("a", "b"),
          (tenant, connection) -> {
            try (PreparedStatement select =
                connection.prepareStatement("select set_config('app.tenant', ?, true)")) {
              select.setString(1, tenant);
              select.execute();
            }
          });

  private static final HikariDataSource clerk = new HikariDataSource();

  private final Texts texts = new Texts();
  private final long old = texts.primaryKeyId();

  @BeforeAll
  static void logIn() {
    POSTGRESQL.execute("create user clerk password 'clerk'", "create role keeper");
    clerk.setJdbcUrl(PostgresServer.shared().url() + "?user=clerk&password=clerk");
    clerk.setMaximumPoolSize(1);
  }

  @AfterAll
  static void logOut() {
    clerk.close();
  }

  @Test
  void reencryptsWhatIsVisibleAndFailsWhenRowLevelSecurityApplies() throws Exception {
    secure("using (tenant = 'a' or " + BY_TENANT + ")");

    assertHidden(
        names(clerk, "person"),
        "row-level security of public.person applies to user clerk",
        "Tenants");
    assertThat(names(POSTGRESQL.dataSource(), "person").count(RotatingKeyset.ID, old)).isOne();
    assertThat(new JdbcTemplate(clerk).queryForObject("show row_security", String.class))
        .isEqualTo("on");
  }

  @ParameterizedTest
  @ValueSource(strings = {BY_TENANT, "tenant = this_tenant()", "is_own(tenant)"})
  void visitsTheDeclaredTenants(String condition) throws Exception {
    POSTGRESQL.execute(
        "create or replace function this_tenant() returns text language sql as $$ select current_setting('app.tenant', true) $$",
        "create or replace function is_own(tenant text) returns boolean language sql as $$ select "
            + BY_TENANT
            + " $$");
    secure("using (" + condition + ")");
    Tenants ineffective = Tenants.of(() -> List.of("a", "b"), (tenant, task) -> task.run());
    assertHidden(declared(ineffective), "app.tenant is not set", "perTransaction");
    assertHidden(declared(Tenants.sameRows()), "row-level security", "BYPASSRLS");

    assertReencryptsAll(declared(TENANTS));
    assertThat(new JdbcTemplate(clerk).queryForList("select * from person")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "using (id < 2)",
        "using (tenant <> 'root@example.com')",
        "using (" + BY_TENANT + " and id < 2 or current_user = 'keeper')",
        "using (" + BY_TENANT + " and id < 2)",
        "for insert with check (true)",
        "to keeper using (true)",
        "using (true); create policy q on person as restrictive using (id < 2)"
      })
  void failsWithTenantsWhenAPolicyHidesRowsFromAllOfThem(String policy) throws Exception {
    secure(policy);

    assertHidden(declared(TENANTS), "does not select rows by tenant alone", "BYPASSRLS");
  }

  @Test
  void countsWhenNoPolicyRestrictsTheUser() throws Exception {
    secure("using (false); create policy q on person to clerk using (true)");
    assertThat(names(clerk, "person").count(RotatingKeyset.ID, old)).isEqualTo(2);

    POSTGRESQL.execute("drop policy q on person", "alter table person owner to clerk");
    assertThat(names(clerk, "person").count(RotatingKeyset.ID, old)).isEqualTo(2);

    POSTGRESQL.execute("alter table person force row level security");
    assertHidden(names(clerk, "person"), "row-level security", "BYPASSRLS");
  }

  @Test
  void failsRowsThatAPolicyLetsNoUserUpdate() throws Exception {
    secure("for select using (true)");

    assertThat(names(clerk, "person").run().failed()).isEqualTo(2);
  }

  @Test
  void findsRowLevelSecurityBehindViews() throws Exception {
    secure("using (" + BY_TENANT + ")");
    POSTGRESQL.execute(
        "create view inner_view as select * from person",
        "create view outer_view as select * from inner_view",
        "grant all on person, inner_view, outer_view to clerk, keeper");
    assertThat(names(clerk, "outer_view").count(RotatingKeyset.ID, old)).isEqualTo(2);

    POSTGRESQL.execute("alter view inner_view owner to keeper");

    assertHidden(
        names(POSTGRESQL.dataSource(), "outer_view"),
        "public.person applies to user keeper",
        "Tenants");
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB", "H2"})
  void failsWhenAViewMayLeaveOutRows(Database database) throws Exception {
    fill(database);
    for (String query :
        List.of(
            "select id, name from person where id > 2",
            "select id, name from person order by id limit 1",
            "select p.id, p.name from person p join person q on q.id = p.id + 1",
            "select id, case when id > 1 then name end as name from person",
            "select id, name from (select * from person where id > 2) p")) {
      database.execute(
          "drop view if exists above",
          "drop view if exists some_people",
          "create view some_people as " + query,
          "create view above as select * from some_people");

      for (String view : List.of("some_people", "above")) {
        assertThatExceptionOfType(LatchkeyException.class)
            .as(query)
            .isThrownBy(() -> names(database.dataSource(), view).count(RotatingKeyset.ID, old))
            .withMessageMatching("(?i)Not all rows of .* are visible: .*some_people is a view.*");
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB", "H2"})
  void reencryptsThroughAViewOfAllRows(Database database) throws Exception {
    fill(database);
    database.execute(
        "create or replace view everyone as select p.id, p.name, concat(p.tenant, ' from x where ') as t from person p");
    Reencryption<Long> names = names(database.dataSource(), "everyone");

    assertThat(names.count(RotatingKeyset.ID, old)).isEqualTo(2);
    if (database != Database.H2) { // its views cannot be updated
      assertReencryptsAll(names);
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB", "H2"})
  void leavesAViewToItsTableWhenThatIsCountedAsWell(Database database) throws Exception {
    fill(database);
    database.execute("create table if not exists guest (id bigint, name varchar(200))");
    Reencryption<Long> view =
        Reencryption.of(
            texts, column(database.dataSource(), "part").unlessViewOf("person", "name"));
    for (String query :
        List.of(
            "id, name from person where id > 1",
            "id, name from person order by id limit 1",
            "p.id, p.name from guest g join person p on g.id = p.id",
            "person.id, person.name from person left join guest on guest.id = person.id")) {
      database.execute("drop view if exists part", "create view part as select " + query);

      assertThat(view.count(RotatingKeyset.ID, old)).as(query).isZero();
      assertThat(view.run().complete()).isTrue();
    }
    for (String query :
        List.of(
            "g.id, g.name from person p join guest g on g.id = p.id",
            "person.id, person.name from guest person where id > 1",
            "id, name from person union all select id, name from guest")) {
      database.execute("drop view if exists part", "create view part as select " + query);

      assertHidden(view::countByKey, "is a view", "Use the table");
    }
    JdbcColumn<Long> table = column(database.dataSource(), "person").unlessViewOf("person", "name");
    assertThat(Reencryption.of(texts, table).count(RotatingKeyset.ID, old)).isEqualTo(2);
  }

  @Test
  void visitsTenantsThroughAViewThatSelectsThem() throws Exception {
    fill(POSTGRESQL);
    POSTGRESQL.execute(
        "create view own as select * from person where " + BY_TENANT,
        "create materialized view copy as select * from person");

    assertHidden(names(POSTGRESQL.dataSource(), "own"), "filters rows", "Tenants");
    assertHidden(names(POSTGRESQL.dataSource(), "copy")::countByKey, "materialized view", "table");
    assertReencryptsAll(
        Reencryption.of(texts, column(POSTGRESQL.dataSource(), "own").withTenants(TENANTS)));
  }

  @Test
  void failsWhenRowsAreInAForeignTable() throws Exception {
    fill(POSTGRESQL);
    POSTGRESQL.execute(
        "create extension if not exists postgres_fdw",
        "create server itself foreign data wrapper postgres_fdw options (host '127.0.0.1', port '%s')"
            .formatted(PostgresServer.shared().port()),
        "create user mapping for current_user server itself",
        "create view nobody as select id, name from person where id > 2",
        "create foreign table far (id bigint, name varchar(200)) server itself options (table_name 'nobody')",
        "create table spread (id bigint, name varchar(200)) partition by range (id)",
        "create table near partition of spread default");
    assertThat(names(POSTGRESQL.dataSource(), "spread").count(RotatingKeyset.ID, old)).isZero();
    assertHidden(names(POSTGRESQL.dataSource(), "far"), "public.far is a foreign table", "table");

    POSTGRESQL.execute("alter table spread attach partition far for values from (0) to (9)");

    assertHidden(names(POSTGRESQL.dataSource(), "spread"), "in a foreign table", "table");
  }

  @Test
  void failsWhenAnyConnectionOfACountLeadsToAReplica() throws Exception {
    fill(POSTGRESQL);
    try (PostgresServer server = PostgresServer.start();
        HikariDataSource replica = new HikariDataSource()) {
      server.execute("create table person (id bigint primary key, name text)");
      server.becomeReplica();
      replica.setJdbcUrl(server.url() + "?user=postgres");
      Queue<DataSource> next = new ArrayDeque<>();
      DataSource router =
          new DelegatingDataSource(POSTGRESQL.dataSource()) {
            @Override
            public Connection getConnection() throws SQLException {
              return next.isEmpty() ? super.getConnection() : next.remove().getConnection();
            }
          };
      Reencryption<Long> names =
          Reencryption.of(texts, column(router, "person").withTenants(Tenants.sameRows()));
      assertHidden(names(replica, "person"), "leads to a replica", "primary");

      for (int before = 0; before < 8; before++) {
        next.clear();
        next.addAll(Collections.nCopies(before, POSTGRESQL.dataSource()));
        next.add(replica);
        try {
          assertThat(names.count(RotatingKeyset.ID, old)).isEqualTo(2);
        } catch (LatchkeyException ex) {
          assertThat(ex).hasMessageContaining("leads to a replica");
        }
      }
    }
  }

  @Test
  void failsWhenTheSameRowsAreReadThroughAReadOnlyConnection() throws Exception {
    fill(Database.MARIADB);
    try (HikariDataSource pool = Database.MARIADB.pool()) {
      pool.setReadOnly(true);
      JdbcColumn<Long> primary = column(Database.MARIADB.dataSource(), "person");

      assertHidden(
          Reencryption.of(texts, column(pool, "person").withTenants(Tenants.sameRows())),
          "leads to a replica",
          "primary");
      assertThat(names(pool, "person").count(RotatingKeyset.ID, old)).isEqualTo(2);
      assertReencryptsAll(Reencryption.of(texts, primary.withTenants(Tenants.sameRows())));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"POSTGRESQL", "MARIADB"})
  void failsWithoutTenantsWhileAnotherSchemaHasCiphertextsOfTheKey(Database database)
      throws Exception {
    fill(database);
    database.execute("create schema globex", "create table globex.person as select * from person");
    try {
      Reencryption<Long> names = names(database.dataSource(), "person");
      names.run();

      assertHidden(
          () -> names.count(RotatingKeyset.ID, old),
          "globex.person has ciphertexts of this key",
          "declare the tenants in a Tenants bean");

      database.execute("update globex.person set name = 'of another application'");
      assertThat(names.count(RotatingKeyset.ID, old)).isZero();
    } finally {
      database.execute("drop table globex.person", "drop schema globex");
    }
  }

  @Test
  void countsBesideASchemaThatTheUserMayNotRead() throws Exception {
    fill(POSTGRESQL);
    POSTGRESQL.execute(
        "grant all on person to clerk", "create schema auth", "create table auth.person (id int)");
    try {
      assertReencryptsAll(names(clerk, "person"));
    } finally {
      POSTGRESQL.execute("drop schema auth cascade");
    }
  }

  @Test
  void failsWhenAViewCallsAFunctionThatReturnsASet() throws Exception {
    fill(POSTGRESQL);
    POSTGRESQL.execute(
        "create or replace function tags(bigint) returns setof int language sql as 'select 1 where $1 > 1'",
        "create or replace function tag(bigint) returns int language sql as 'select 1 where $1 > 1'",
        "create view tagged as select id, name, abs(tags(id)) from person",
        "create view labeled as select id, name, abs(tag(id)) from person");

    assertHidden(names(POSTGRESQL.dataSource(), "tagged")::countByKey, "is a view", "table");
    assertReencryptsAll(names(POSTGRESQL.dataSource(), "labeled"));
  }

  @Test
  void countsOnAPrimaryWhoseChannelNeverStarted() throws Exception {
    fill(Database.MARIADB);
    Database.MARIADB.execute("change master to master_host = 'localhost', master_user = 'unused'");
    try {
      JdbcColumn<Long> column = column(Database.MARIADB.dataSource(), "person");

      assertReencryptsAll(Reencryption.of(texts, column.withTenants(Tenants.sameRows())));
    } finally {
      Database.MARIADB.execute("reset slave all");
    }
  }

  @Test
  void countsOnAPrimaryWhoseSubscriptionIsDisabled() throws Exception {
    fill(POSTGRESQL);
    POSTGRESQL.execute(
        "grant all on person to clerk",
        "create subscription moved connection '' publication p with (connect = false, slot_name = none)",
        "insert into pg_subscription_rel select oid, 'person'::regclass, 'r', null from pg_subscription");
    try {
      assertReencryptsAll(declared(Tenants.sameRows()));
    } finally {
      POSTGRESQL.execute("drop subscription moved");
    }
  }

  private void assertReencryptsAll(Reencryption<Long> names) {
    assertThat(names.count(RotatingKeyset.ID, old)).isEqualTo(2);
    Progress<Long> end = names.run();
    assertThat(end.complete()).isTrue();
    assertThat(end.reencrypted()).isEqualTo(2);
    assertThat(names.count(RotatingKeyset.ID, old)).isZero();
  }

  private void assertHidden(Reencryption<Long> names, String cause, String fix) {
    assertHidden(() -> names.count(RotatingKeyset.ID, old), cause, fix);
    assertHidden(names::countByKey, cause, fix);
    assertHidden(names::run, cause, fix);
  }

  private static void assertHidden(Runnable call, String cause, String fix) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(call::run)
        .withMessageStartingWith("Not all rows of ")
        .withMessageContaining(cause)
        .satisfies(ex -> assertThat(ex.action()).contains(fix));
  }

  private void secure(String policy) throws GeneralSecurityException {
    fill(POSTGRESQL);
    POSTGRESQL.execute(
        "grant all on person to clerk",
        "alter table person enable row level security",
        "create policy p on person " + policy);
  }

  private void fill(Database database) throws GeneralSecurityException {
    database.create("(id bigint primary key, tenant varchar(9), name varchar(200))");
    database
        .jdbc()
        .update(
            "insert into person values (1, 'a', ?), (2, 'b', ?)",
            texts.encrypt("a"),
            texts.encrypt("b"));
    texts.keys.rotate();
  }

  private Reencryption<Long> declared(Tenants tenants) {
    return Reencryption.of(texts, column(clerk, "person").withTenants(tenants));
  }

  private Reencryption<Long> names(DataSource dataSource, String table) {
    return Reencryption.of(texts, column(dataSource, table));
  }

  private static JdbcColumn<Long> column(DataSource dataSource, String table) {
    return JdbcColumn.of(dataSource, table, "id", Long.class, "name").asMarkedText("lk:");
  }
}
