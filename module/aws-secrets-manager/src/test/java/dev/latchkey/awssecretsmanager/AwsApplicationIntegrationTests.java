package dev.latchkey.awssecretsmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.test.MotoServer;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.database.TableReaders;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import software.amazon.awssdk.services.secretsmanager.SecretsManagerClient;

class AwsApplicationIntegrationTests {

  /** How long a rotation function takes from the change in the database to the end. */
  private static final Duration GAP =
      Duration.ofSeconds(Integer.getInteger("latchkey.gap.seconds", 2));

  private static MotoSecrets secrets;

  private final PostgresServer database = PostgresServer.shared();

  @BeforeAll
  static void connect() {
    secrets = new MotoSecrets();
  }

  @AfterAll
  static void disconnect() {
    secrets.close();
  }

  /** The database accepts the new password long before the secret has it as its current version. */
  @Test
  void connectsWithinTwoSecondsWhileThePasswordRotates() throws SQLException {
    database.execute("CREATE ROLE shop LOGIN PASSWORD 'one' IN ROLE " + PostgresServer.READERS);
    String current = secrets.put("prod/orders-db", Map.of("username", "shop", "password", "one"));
    try (ConfigurableApplicationContext context = run();
        TableReaders readers = TableReaders.start(context.getBean(HikariDataSource.class))) {
      HikariDataSource pool = context.getBean(HikariDataSource.class);
      RotatingSecret secret = context.getBean(Application.class).ordersDb;
      assertThat(context.getEnvironment().getProperty("app.password")).isEqualTo("one");
      await().until(() -> readers.report().reads() > 20);

      String next =
          secrets.put(
              "prod/orders-db", "{\"username\":\"shop\",\"password\":\"two\"}", "AWSPENDING");
      database.execute("ALTER ROLE shop PASSWORD 'two'");
      long changed = System.nanoTime();
      pool.getHikariPoolMXBean().softEvictConnections();
      TableReaders.read(pool);
      await().pollDelay(Duration.ZERO).until(() -> secret.get("password").equals("two"));
      Duration connected = Duration.ofNanos(System.nanoTime() - changed);

      await()
          .pollDelay(GAP)
          .atMost(GAP.plusSeconds(10))
          .until(() -> secret.get("password").equals("two"));
      secrets.promote("prod/orders-db", current, next);
      long goal = readers.report().reads() + 100;
      await().until(() -> readers.report().reads() > goal);

      System.out.printf(
          "MEASURED gap of %d s: new connections after %d ms, %s%n",
          GAP.toSeconds(), connected.toMillis(), readers.report());
      assertThat(connected).isLessThan(Duration.ofSeconds(2));
      assertThat(readers.report().failures()).isZero();
      assertThat(secret.get("password")).isEqualTo("two");
    }
  }

  /** Neither keysets nor {@code latchkey.aws} are configured. */
  @Test
  void readsRotatingSecretsWithTheClientOfTheApplication() {
    secrets.put("prod/mail", Map.of("password", "one"));

    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(OwnClient.class)
            .web(WebApplicationType.NONE)
            .run("--app.mail=aws@prod/mail")) {
      assertThat(context.getBean(Bound.class).mail().get("password")).isEqualTo("one");
    }
  }

  private ConfigurableApplicationContext run() {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .profiles("production")
        .run(
            "--spring.datasource.url=" + database.url(),
            "--latchkey.aws.region=" + MotoSecrets.REGION,
            "--latchkey.aws.endpoint=" + MotoServer.shared().uri(),
            "--latchkey.refresh.interval=500ms",
            "--latchkey.secrets.orders-db.reference=aws@prod/orders-db",
            "--latchkey.datasource.secret=orders-db",
            "--app.password=${aws@prod/orders-db#password}");
  }

  @ConfigurationProperties("app")
  record Bound(RotatingSecret mail) {}

  @Configuration
  @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
  @EnableConfigurationProperties(Bound.class)
  static class OwnClient {

    @Bean(destroyMethod = "")
    static SecretsManagerClient client() {
      return secrets.client;
    }
  }

  @Configuration
  @EnableAutoConfiguration
  static class Application {

    @RotatingKey("orders-db")
    RotatingSecret ordersDb;
  }
}
