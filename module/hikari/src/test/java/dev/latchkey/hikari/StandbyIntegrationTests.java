package dev.latchkey.hikari;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.database.TableReaders;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** A pool on a standby that learns of new credentials late. */
class StandbyIntegrationTests {

  private static final Duration HOUR = Duration.ofHours(1);
  private static final ConditionFactory SOON =
      await().atMost(Duration.ofMinutes(1)).pollInSameThread();

  @AutoClose private static final PostgresServer primary = PostgresServer.start();
  @AutoClose private static final PostgresServer standby = primary.startStandby();

  private final BaoServer vault = BaoServer.shared();
  private final DatabaseSecrets secrets = DatabaseSecrets.mount(vault, primary);
  private final String path = secrets.role(HOUR, HOUR);

  @AfterEach
  void catchUp() {
    standby.resumeReplay();
  }

  @Test
  void readsLikeATwinOnThePrimaryAndKeepsItsConnections() {
    try (PoolApplication lagging = start(standby, path);
        PoolApplication twin = start(primary, path)) {
      String oldUser = connect(lagging);
      String oldUserOfTwin = TableReaders.user(twin.pool());
      int session = session(lagging);
      standby.pauseReplay();

      lagging.rotate();
      twin.rotate();

      SOON.until(() -> !TableReaders.user(twin.pool()).equals(oldUserOfTwin));
      SOON.during(Duration.ofSeconds(2)).until(() -> session(lagging) == session);
      lagging.pool().getHikariPoolMXBean().softEvictConnections();
      assertThat(TableReaders.user(lagging.pool())).as("a new connection").isEqualTo(oldUser);
      assertThat(lagging.problem()).isEqualTo(twin.problem());

      standby.resumeReplay();
      awaitNewestUser(lagging);
      assertThat(lagging.rotations()).isEqualTo(twin.rotations());
    }
  }

  @Test
  void keepsReadingWhenAStaticPasswordArrivesLate() {
    String role = secrets.staticRole(HOUR);
    try (PoolApplication lagging = start(standby, role, "latchkey.datasource.drain=0s")) {
      SOON.ignoreExceptions().untilAsserted(() -> TableReaders.read(lagging.pool()));
      int session = session(lagging);
      standby.pauseReplay();

      secrets.rotate(role);
      lagging.rotate();

      SOON.during(Duration.ofSeconds(2)).until(() -> session(lagging) == session);
      standby.resumeReplay();
      SOON.atMost(Duration.ofSeconds(15)).until(() -> session(lagging) != session);
    }
  }

  @Test
  void closesConnectionsWhenTheOverlapEndsBeforeTheUserArrives() {
    try (PoolApplication lagging =
        start(
            standby,
            path,
            "latchkey.datasource.drain=0s",
            "latchkey.secrets.orders-db.overlap=4s")) {
      connect(lagging);
      standby.pauseReplay();

      lagging.rotate();

      SOON.until(() -> lagging.pool().getHikariPoolMXBean().getTotalConnections() == 0);
      SOON.until(() -> lagging.problem() != null);
      standby.resumeReplay();
      SOON.ignoreExceptions().untilAsserted(() -> TableReaders.read(lagging.pool()));
      assertThat(lagging.rotations()).isOne();
    }
  }

  @Test
  void waitsForItsUserAtTheFirstLogin() {
    standby.pauseReplay();
    try (PoolApplication lagging = start(standby, path)) {
      CompletableFuture<Integer> first = CompletableFuture.supplyAsync(() -> session(lagging));
      SOON.until(() -> lagging.rotations() == 2 || first.isDone());

      standby.resumeReplay();

      assertThat(first).succeedsWithin(Duration.ofMinutes(1));
      awaitNewestUser(lagging);
    }
  }

  private static String connect(PoolApplication application) {
    SOON.until(() -> standby.hasUser(application.secret().get("username")));
    return TableReaders.user(application.pool());
  }

  /** Waits for less than the overlap, whose end would replace the connections anyway. */
  private static void awaitNewestUser(PoolApplication application) {
    SOON.atMost(Duration.ofSeconds(15))
        .until(
            () ->
                TableReaders.user(application.pool()).equals(application.secret().get("username")));
  }

  private static int session(PoolApplication application) {
    return new JdbcTemplate(application.pool())
        .queryForObject("SELECT pg_backend_pid() FROM orders WHERE id = 1", Integer.class);
  }

  private PoolApplication start(PostgresServer database, String role, String... properties) {
    Stream<String> common =
        Stream.of(
            "latchkey.vault.token=" + vault.rootToken(),
            "spring.datasource.hikari.maximum-pool-size=1",
            "spring.datasource.hikari.connection-timeout=5000");
    return PoolApplication.start(
        vault.uri(),
        database,
        role,
        Stream.concat(common, Stream.of(properties)).toArray(String[]::new));
  }
}
