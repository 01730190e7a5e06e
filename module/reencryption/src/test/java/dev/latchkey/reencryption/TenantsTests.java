package dev.latchkey.reencryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.reencryption.internal.TenantDataSource;
import dev.latchkey.test.internal.RotatingKeyset;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.AbstractDataSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Tenants with a database each, in which rows have the same IDs. */
final class TenantsTests {

  private final Texts texts = new Texts();
  private final long old = texts.primaryKeyId();
  private final Map<String, DataSource> databases = Map.of("a", database(), "b", database());
  private final ThreadLocal<String> current = ThreadLocal.withInitial(() -> "");
  private final List<String> names = new ArrayList<>(List.of("b", "a"));
  private final Tenants tenants = Tenants.of(() -> names, this::runAs);
  private final AbstractRoutingDataSource routing = routing();

  private void runAs(String tenant, Runnable task) {
    current.set(tenant);
    try {
      task.run();
    } finally {
      current.remove();
    }
  }

  static Stream<UnaryOperator<DataSource>> delegates() {
    return Stream.of(
        target -> target,
        LazyConnectionDataSourceProxy::new,
        target -> new TransactionAwareDataSourceProxy(new LazyConnectionDataSourceProxy(target)),
        target -> new Watched(target).dataSource(),
        Opaque::new);
  }

  @ParameterizedTest
  @MethodSource("delegates")
  void countsRoutesOnlyWhenTenantsAreDeclared(UnaryOperator<DataSource> delegate) throws Exception {
    fill();
    JdbcColumn<Long> column = column(delegate.apply(routing));
    Reencryption<Long> undeclared = Reencryption.of(texts, column);
    Reencryption<Long> declared = Reencryption.of(texts, column.withTenants(tenants));

    assertRefused(() -> undeclared.count(RotatingKeyset.ID, old), "routes to several databases");
    assertRefused(undeclared::hasUniqueConstraint, "routes to several databases");
    assertRefused(undeclared::run, "Not all rows of person.name are visible");
    assertThat(declared.what()).isEqualTo(undeclared.what());
    assertThat(declared.count(RotatingKeyset.ID, old)).as("the default route is done").isEqualTo(3);
    assertThat(declared.startingAfter(3L).run())
        .isEqualTo(
            new Progress<Long>(null, true, 6, 3, 0, 0, Map.of(old, 3L, texts.primaryKeyId(), 3L)));
    assertThat(declared.count(RotatingKeyset.ID, old)).isZero();
  }

  @Test
  void countsOnceWhenAllRoutesHoldTheSameRows() throws Exception {
    fill();

    assertThat(names(routing, Tenants.sameRows()).count(RotatingKeyset.ID, old)).isEqualTo(3);
  }

  @Test
  void failsWhenARouteThatShouldHoldTheSameRowsStillHasCiphertextsOfTheKey() throws Exception {
    fill();
    Reencryption<Long> same = names(routing, Tenants.sameRows());
    same.run();

    assertRefused(
        () -> same.count(RotatingKeyset.ID, old),
        "the route b of the DataSource has ciphertexts of this key");

    Reencryption.of(texts, column(databases.get("b"))).run();
    assertThat(same.count(RotatingKeyset.ID, old)).isZero();
  }

  @Test
  void leavesTheTableOfAnotherSchemaToItsOwnCount() throws Exception {
    DataSource database = databases.get("a");
    JdbcTemplate jdbc = new JdbcTemplate(database);
    jdbc.execute("create schema archive; create table archive.person (id bigint, name text)");
    jdbc.update("insert into archive.person values (1, ?)", texts.encrypt("a"));
    Reencryption<Long> current = Reencryption.of(texts, column(database));
    Reencryption<Long> archive =
        Reencryption.of(
            texts,
            JdbcColumn.of(database, "archive.person", "id", Long.class, "name")
                .asMarkedText("lk:"));
    CountsByTable count =
        new CountsByTable(RotatingKeyset.ID, List.of(current, archive), List.of(old), false);

    assertThat(count.count(current, old)).isZero();
    assertThat(count.count(archive, old)).isOne();
  }

  @Test
  void findsARouterInAPoolAndOneWithoutSpring() {
    try (HikariDataSource pool = new HikariDataSource()) {
      pool.setDataSource(routing);
      assertRefused(Reencryption.of(texts, column(pool))::countByKey, "routes to several");
    }
    assertRefused(
        Reencryption.of(texts, column(new OwnRouter(databases)))::countByKey, "OwnRouter");
  }

  @Test
  void namesTheDeclarationWhenThereIsNoDefaultRoute() {
    routing.setLenientFallback(false);

    assertRefused(Reencryption.of(texts, column(routing))::run, "routes to several databases");
  }

  @Test
  void failsWhenTheDeclarationMissesRows() throws Exception {
    fill();
    Tenants withoutEffect = Tenants.of(() -> names, (tenant, task) -> task.run());
    assertRefused(
        names(routing, withoutEffect)::countByKey,
        "the route b of the DataSource belongs to no declared tenant");
    assertRefused(
        names(routing, Tenants.of(() -> names, (tenant, task) -> {}))::countByKey, "did not run");
    Reencryption<Long> declared = names(routing, tenants);
    assertThat(declared.countByKey().of(old)).isEqualTo(6);

    names.remove("b");
    assertRefused(
        declared::countByKey, "the route b of the DataSource belongs to no declared tenant");
    new JdbcTemplate(databases.get("b")).execute("drop table person");
    assertThat(declared.countByKey().of(old)).isEqualTo(3);
    names.clear();
    assertRefused(declared::countByKey, "no names");
  }

  @Test
  void asksForTheConnectionOfEachTenant() throws Exception {
    fill();
    DataSource provider = new Provider();

    assertRefused(Reencryption.of(texts, column(provider))::countByKey, "provided per tenant");
    assertThat(
            names(provider, Tenants.of(() -> names, (tenant, task) -> task.run()))
                .run()
                .reencrypted())
        .isEqualTo(6);
  }

  @Test
  void failsWhenRowsAreWhereNoTenantIsChosen() throws Exception {
    fill();
    names.remove("a");

    assertRefused(
        names(new Provider(), tenants)::countByKey,
        "the default route of the DataSource belongs to no declared tenant");
  }

  @Test
  void failsWhenTheDefaultRouteIsDownButNotWhenThereIsNone() throws Exception {
    fill();
    AtomicReference<SQLException> failure = new AtomicReference<>(new SQLException("No tenant"));
    DataSource strict =
        new DelegatingDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            if (current.get().isEmpty()) {
              throw failure.get();
            }
            return databases.get(current.get()).getConnection();
          }
        };
    assertThat(names(strict, tenants).count(RotatingKeyset.ID, old)).isEqualTo(6);

    failure.set(new SQLException("Refused", "08001"));

    assertRefused(names(strict, tenants)::countByKey, "SQL state 08001");
  }

  @Test
  void failsWhenTheSchemaOfAnUndeclaredTenantHasCiphertextsOfTheKey() throws Exception {
    JdbcTemplate jdbc = new JdbcTemplate(databases.get("a"));
    for (String schema : List.of("a", "b", "forgotten")) {
      jdbc.execute(
          "create schema %1$s; create table %1$s.person (id bigint, name text)".formatted(schema));
    }
    jdbc.execute("create schema unrelated; create table unrelated.person (id bigint)");
    jdbc.update("insert into forgotten.person values (1, 'plaintext')");
    Reencryption<Long> declared =
        names(
            databases.get("a"),
            Tenants.perTransaction(
                () -> names,
                (tenant, connection) -> connection.setSchema(tenant.toUpperCase(Locale.ROOT))));
    assertThat(declared.count(RotatingKeyset.ID, old)).isZero();

    jdbc.update("insert into forgotten.person values (2, ?)", texts.encrypt("a"));

    assertRefused(
        () -> declared.count(RotatingKeyset.ID, old),
        "FORGOTTEN.PERSON has ciphertexts of this key, but belongs to no declared tenant");
  }

  @Test
  void resumesAtTheRowOfATenant() throws Exception {
    fill();
    AtomicReference<ReencryptionWork> first = new AtomicReference<>();
    Reencryption<Long> stopping =
        names(routing, tenants)
            .withBatch(2)
            .onProgress(
                progress -> {
                  if (names(routing, tenants).count(RotatingKeyset.ID, old) == 1) {
                    first.get().stop();
                  }
                });
    first.set(new ReencryptionWork(List.of(stopping), JobProgress.NONE));
    first.get().run();
    assertThat(Thread.interrupted()).isTrue();
    JobState stored =
        new JobState(1, "alice", Instant.EPOCH, null, Duration.ZERO, first.get().progress(), null);
    JobProgress reached = JobState.read(stored.write()).progress();
    assertThat(reached.position().data()).startsWith("rows of person.name of tenant b");
    assertThat(reached.position().id()).isEqualTo(2L);

    assertThat(work(reached, names(routing, tenants)))
        .returns(true, JobProgress::complete)
        .returns(6L, JobProgress::read)
        .returns(6L, JobProgress::reencrypted);

    names.add("added");
    assertThat(work(reached, names(routing, tenants)).read()).as("starts again").isEqualTo(9);
  }

  @Test
  void completesOnlyAfterHiddenRowsHaveBecomeVisible() throws Exception {
    fill();
    Shelf shelf = new Shelf();
    shelf.contents.put(1, texts.keys.aead().encrypt(new byte[1], new byte[0]));
    Reencryption<Integer> later =
        Reencryption.of(texts.keys.reencryptor(), shelf.ciphertexts("zips"));
    Reencryption<Long> undeclared = Reencryption.of(texts, column(routing));

    JobProgress blind = work(work(JobProgress.NONE, undeclared, later), undeclared, later);
    assertThat(blind.complete()).isFalse();
    assertThat(blind.problem()).contains("routes to several databases");
    assertThat(shelf.read).as("read, and not again on a retry").containsExactly(1);

    texts.keys.rotate();
    blind = work(blind, undeclared, later);
    assertThat(blind.reencrypted()).isEqualTo(4);

    assertThat(work(blind, names(routing, tenants), later))
        .returns(true, JobProgress::complete)
        .returns(7L, JobProgress::read)
        .returns(3L, JobProgress::reencrypted);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void appliesTheBeanToBeansAndSources(boolean isSource) {
    ApplicationContextRunner application =
        new ApplicationContextRunner()
            .withConfiguration(
                AutoConfigurations.of(
                    KeysetAutoConfiguration.class,
                    RotatingKeyAutoConfiguration.class,
                    ReencryptionAutoConfiguration.class))
            .withPropertyValues(
                "latchkey.store.type=memory", "latchkey.keysets.orders.template=AES256_GCM")
            .withBean(Tenants.class, () -> tenants);
    Reencryption<Long> data = Reencryption.of(texts, column(routing));
    (isSource
            ? application.withBean(ReencryptionSource.class, () -> () -> List.of(data))
            : application.withBean(Reencryption.class, () -> data))
        .run(
            context -> {
              // without the ID of a key that the column knows, the rows may be of any key
              databases
                  .values()
                  .forEach(
                      each -> new JdbcTemplate(each).execute("insert into person values (1, 'x')"));
              Rotator rotator = context.getBean(RotationService.class).find("orders").orElseThrow();
              long key = rotator.status().metadata().active().id();
              rotator.perform(KeyAction.ROTATE, null, false, "unknown");

              assertThatExceptionOfType(RotationRefusedException.class)
                  .isThrownBy(
                      () -> rotator.perform(KeyAction.SCHEDULE_DESTROY, key, false, "unknown"))
                  .withMessageContaining("2 rows of person.name are still encrypted");
            });
  }

  private static JobProgress work(JobProgress earlier, Reencryption<?>... data) {
    ReencryptionWork work = new ReencryptionWork(List.of(data), earlier);
    work.run();
    return work.progress();
  }

  private static void assertRefused(Runnable call, String cause) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(call::run)
        .withMessageContaining(cause);
  }

  private Reencryption<Long> names(DataSource dataSource, Tenants declared) {
    return Reencryption.of(texts, column(dataSource).withTenants(declared));
  }

  private static JdbcColumn<Long> column(DataSource dataSource) {
    return JdbcColumn.of(dataSource, "person", "id", Long.class, "name").asMarkedText("lk:");
  }

  private void fill() throws GeneralSecurityException {
    for (DataSource database : databases.values()) {
      new JdbcTemplate(database)
          .update("insert into person select x, ? from system_range(1, 3)", texts.encrypt("name"));
    }
    texts.keys.rotate();
  }

  private static DataSource database() {
    DataSource database =
        new DriverManagerDataSource(
            "jdbc:h2:mem:%s;DB_CLOSE_DELAY=-1".formatted(UUID.randomUUID()));
    new JdbcTemplate(database).execute("create table person (id bigint primary key, name text)");
    return database;
  }

  private AbstractRoutingDataSource routing() {
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return current.get();
          }
        };
    router.setTargetDataSources(new HashMap<>(databases));
    router.setDefaultTargetDataSource(databases.get("a"));
    router.afterPropertiesSet();
    return router;
  }

  /** Does not tell what it wraps. */
  private static class Opaque extends AbstractDataSource {

    private final DataSource target;

    Opaque(DataSource target) {
      this.target = target;
    }

    @Override
    public Connection getConnection() throws SQLException {
      return target.getConnection();
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
      return getConnection();
    }
  }

  private static final class OwnRouter extends DelegatingDataSource {

    private final Map<String, DataSource> routes;

    OwnRouter(Map<String, DataSource> routes) {
      this.routes = routes;
    }

    @Override
    public Connection getConnection() throws SQLException {
      return routes.get("a").getConnection();
    }
  }

  private final class Provider extends Opaque implements TenantDataSource {

    Provider() {
      super(databases.get("a"));
    }

    @Override
    public Connection getConnection(String tenant) throws SQLException {
      return databases.get(tenant).getConnection();
    }
  }
}
