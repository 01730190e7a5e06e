package dev.latchkey.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretStatus;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.Workload;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.PoolMetrics;
import io.r2dbc.postgresql.api.PostgresqlConnection;
import io.r2dbc.postgresql.api.PostgresqlResult;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.R2dbcPermissionDeniedException;
import io.r2dbc.spi.Wrapped;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class PostgresIntegrationTests extends DatabaseContract {

  private final PostgresServer database = PostgresServer.shared();

  @Override
  String address() {
    return database.url().replace("jdbc:", "");
  }

  @Override
  protected void allow(String username, String password) {
    database.execute(
        "CREATE ROLE %s LOGIN PASSWORD '%s' IN ROLE %s"
            .formatted(username, password, PostgresServer.READERS));
  }

  @Override
  protected void revoke(String username) {
    database.execute("DROP ROLE " + username);
  }

  /** The sessions of a dropped role have no name. */
  @Override
  void disconnect(String username) {
    database.execute(
        "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_type = 'client backend' AND usename IS NULL AND usesysid IS NOT NULL");
  }

  /** Shows that the other tests would notice. */
  @Test
  void detectsABlockingCall() throws Exception {
    publish(0);
    recorded("r2dbc:recording:%s")
        .run(
            context -> {
              RotatingSecret secret = context.getBean(RotatingSecret.class);
              Mono.fromSupplier(() -> secret.refresh(Duration.ofMillis(50)))
                  .repeat(1)
                  .subscribeOn(Schedulers.parallel())
                  .blockLast(TIMEOUT);

              assertThat(BlockingCalls.take()).isNotEmpty();
            });
  }

  @Test
  void readsTheSecretWhenTheUserOfAnOpenSessionWasDropped() throws Exception {
    publish(0);
    recorded("r2dbc:recording:%s")
        .withPropertyValues("spring.r2dbc.pool.initial-size=0", "spring.r2dbc.pool.max-size=1")
        .run(
            context -> {
              read(context);
              publish(1);
              revoke(user(0));

              assertThatThrownBy(() -> read(context))
                  .isInstanceOf(R2dbcPermissionDeniedException.class);

              RotatingSecret secret = context.getBean(RotatingSecret.class);
              await().atMost(TIMEOUT).until(() -> secret.get("username").equals(user(1)));
              assertThat(read(context)).isEqualTo(user(1));
            });
  }

  @Test
  void reportsAUserThatLogsInWithoutPrivileges() throws Exception {
    publish(0);
    database.execute("REVOKE %s FROM %s".formatted(PostgresServer.READERS, user(0)));
    recorded("r2dbc:recording:%s")
        .run(
            context ->
                await()
                    .atMost(TIMEOUT)
                    .untilAsserted(
                        () -> {
                          assertThatThrownBy(() -> read(context))
                              .isInstanceOf(R2dbcPermissionDeniedException.class);
                          assertThat(context.getBean(RotatingSecrets.class).status().values())
                              .extracting(SecretStatus::problem)
                              .singleElement()
                              .asString()
                              .contains("no privilege on any table");
                        }));
  }

  @Test
  void readsTheSecretWhenEachOfSeveralHostsRejectsTheLogin() throws Exception {
    publish(0);
    String url =
        "r2dbc:postgresql:failover://127.0.0.1:%1$d,127.0.0.1:%1$d".formatted(database.port());
    application
        .runner()
        .withPropertyValues(
            "spring.r2dbc.url=" + url + address().substring(address().lastIndexOf('/')),
            "spring.r2dbc.pool.enabled=false")
        .run(
            context -> {
              publish(1);
              revoke(user(0));

              assertThat(read(context)).isEqualTo(user(1));
            });
  }

  @Test
  void closesIdleConnectionsAfterARotationWithoutTraffic() throws Exception {
    publish(0);
    recorded("r2dbc:recording:%s")
        .withPropertyValues("spring.r2dbc.pool.initial-size=3")
        .run(
            context -> {
              context.getBean(ConnectionPool.class).warmup().block(TIMEOUT);
              assertThat(sessions(user(0))).isEqualTo(3);
              publish(1);

              R2dbcApplication.rotate(context);

              await().atMost(TIMEOUT).until(() -> sessions(user(0)) == 0);
              awaitRefill(context.getBean(ConnectionPool.class).getMetrics().orElseThrow());
            });
    await().atMost(TIMEOUT).until(() -> sessions(user(1)) == 0);
  }

  /** Reactor's pool can lose a connection that it adds at the moment of its disposal. */
  private static void awaitRefill(PoolMetrics pool) {
    await()
        .atMost(TIMEOUT)
        .until(() -> pool.idleSize() > 0 && pool.idleSize() == pool.allocatedSize());
  }

  @Test
  void keepsTheDriversOwnInterfaces() throws Exception {
    publish(0);
    recorded("r2dbc:recording:%s")
        .withPropertyValues("spring.r2dbc.pool.initial-size=0")
        .run(
            context ->
                assertThat(
                        Flux.usingWhen(
                                context.getBean(ConnectionPool.class).create(),
                                pooled ->
                                    ((PostgresqlConnection) ((Wrapped<?>) pooled).unwrap())
                                        .createStatement("SELECT * FROM orders WHERE id <= $1")
                                        .bind(0, 2)
                                        .execute()
                                        .flatMap(PostgresqlResult::getRowsUpdated),
                                Connection::close)
                            .blockLast(TIMEOUT))
                    .isEqualTo(2));
  }

  private int sessions(String user) throws SQLException {
    try (java.sql.Connection admin = database.connect("postgres", "");
        PreparedStatement count =
            admin.prepareStatement("SELECT count(*) FROM pg_stat_activity WHERE usename = ?")) {
      count.setString(1, user);
      ResultSet rows = count.executeQuery();
      rows.next();
      return rows.getInt(1);
    }
  }

  @Test
  void failsNoOperationWhenVaultsUsersAreReplaced() {
    try (ConfigurableApplicationContext context = withVault(Duration.ofHours(1), "3s")) {
      List<String> users = users(context);
      try (Workload load = Workload.start(() -> read(context))) {
        for (int rotation = 1; rotation <= ROTATIONS; rotation++) {
          R2dbcApplication.rotate(context);
          load.awaitNewOperations();
        }
        await()
            .atMost(TIMEOUT)
            .until(() -> users.subList(0, ROTATIONS).stream().noneMatch(database::hasUser));
        load.awaitNewOperations();

        assertThat(load.failures()).isEmpty();
        assertThat(users).hasSize(ROTATIONS + 1).doesNotHaveDuplicates().endsWith(read(context));
      }
    }
  }

  @Test
  @Tag("thorough")
  void failsNoOperationWhenVaultsLeasesExpire() {
    try (ConfigurableApplicationContext context = withVault(Duration.ofSeconds(6), "30s")) {
      List<String> users = users(context);
      try (Workload load = Workload.start(() -> read(context))) {
        await()
            .atMost(Duration.ofMinutes(5))
            .until(() -> users.size() > ROTATIONS && !database.hasUser(users.get(ROTATIONS - 1)));

        assertThat(load.failures()).isEmpty();
        System.out.printf(
            "MEASURED expiring leases: %d operations, 0 failures%n", load.operations());
      }
    }
  }

  private static List<String> users(ConfigurableApplicationContext context) {
    RotatingSecret secret = context.getBean(RotatingSecret.class);
    List<String> users = new CopyOnWriteArrayList<>(List.of(secret.get("username")));
    secret.onRotation(value -> users.add(value.get("username")));
    return users;
  }

  private ConfigurableApplicationContext withVault(Duration lifetime, String overlap) {
    BaoServer vault = BaoServer.shared();
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .properties(
            "spring.application.name=shop",
            "spring.r2dbc.url=r2dbc:" + address(),
            "spring.r2dbc.pool.initial-size=4",
            "latchkey.vault.uri=" + vault.uri(),
            "latchkey.vault.token=" + vault.rootToken(),
            "latchkey.secrets.orders-db.reference=vault@"
                + DatabaseSecrets.mount(vault, database).role(lifetime, lifetime),
            "latchkey.secrets.orders-db.overlap=" + overlap,
            "latchkey.r2dbc.secret=orders-db")
        .run();
  }

  /** With r2dbc-proxy on the class path, Spring Boot adds its decorator. */
  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
