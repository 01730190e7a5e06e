package dev.latchkey.r2dbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.test.BaoServer;
import dev.latchkey.test.internal.database.DatabaseSecrets;
import dev.latchkey.test.internal.database.PostgresServer;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactory;
import java.time.Duration;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import reactor.core.publisher.Flux;

/** Connections to a standby that learns of a new user late. */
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

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void readsAsTheOldUserUntilTheNewOneArrives(boolean pooled) {
    try (ConfigurableApplicationContext context = start(pooled)) {
      RotatingSecret secret = context.getBean(RotatingSecret.class);
      String oldUser = secret.get("username");
      SOON.until(() -> standby.hasUser(oldUser));
      String session = select(context, "pg_backend_pid()");
      standby.pauseReplay();

      R2dbcApplication.rotate(context);
      String newUser = secret.get("username");

      SOON.during(Duration.ofSeconds(2)).until(() -> select(context, "user").equals(oldUser));
      assertThat(select(context, "pg_backend_pid()").equals(session)).isEqualTo(pooled);
      standby.resumeReplay();
      SOON.until(() -> select(context, "user").equals(newUser));
      assertThat(secret.get("username")).isEqualTo(newUser);
    }
  }

  private static String select(ConfigurableApplicationContext context, String expression) {
    String sql = "SELECT %s::text FROM orders WHERE id = 1".formatted(expression);
    return Flux.usingWhen(
            context.getBean(ConnectionFactory.class).create(),
            connection ->
                Flux.from(connection.createStatement(sql).execute())
                    .flatMap(result -> result.map(row -> row.get(0, String.class))),
            Connection::close)
        .blockLast(Duration.ofMinutes(1));
  }

  private ConfigurableApplicationContext start(boolean pooled) {
    return new SpringApplicationBuilder(PostgresIntegrationTests.Application.class)
        .web(WebApplicationType.NONE)
        .properties(
            "spring.application.name=shop",
            "spring.r2dbc.url=" + standby.url().replace("jdbc:", "r2dbc:"),
            "spring.r2dbc.pool.enabled=" + pooled,
            "spring.r2dbc.pool.initial-size=0",
            "spring.r2dbc.pool.max-size=1",
            "latchkey.vault.uri=" + vault.uri(),
            "latchkey.vault.token=" + vault.rootToken(),
            "latchkey.secrets.orders-db.reference=vault@" + path,
            "latchkey.secrets.orders-db.overlap=10m",
            "latchkey.r2dbc.secret=orders-db")
        .run();
  }
}
