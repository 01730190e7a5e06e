package dev.latchkey.jpa.rows;

import static dev.latchkey.jpa.Application.refusal;
import static dev.latchkey.jpa.Application.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.fields.internal.watch.KnownRows;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.jpa.Application;
import dev.latchkey.jpa.Database;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.reencryption.Tenants;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** Behind a routing data source, the tenant of a search is unknown. */
class RoutedSearchIntegrationTests {

  private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "old");

  @TempDir Path keys;

  private final Schema old = Database.POSTGRESQL.create().execute(Login.TABLE);
  private final Schema added = Database.POSTGRESQL.create().execute(Login.TABLE);

  @AutoClose private final HikariDataSource oldPool = pool(old);
  @AutoClose private final HikariDataSource addedPool = pool(added);

  /** The twin has the rows of both tenants in one table. */
  @ParameterizedTest
  @CsvSource({"200, 150, true, false", "30, 31, false, true"})
  void refusesOnlyWhatOneTableWithAllRowsWouldRefuse(
      int sound, int unindexed, boolean isPlaintext, boolean isRefused) {
    run(
        routed(),
        running -> {
          running.jobs().stop();
          Login.saveFirst(sound, running);
          insert(added, unindexed, isPlaintext);
          running.keyset("index").perform(KeyAction.COUNT, null, false, "alice");
          assertThat(refuses(running)).isEqualTo(isRefused);
        });
    run(
        routed("latchkey.fields.count-interval=0"),
        restarted -> {
          restarted.jobs().stop();
          await().until(() -> refuses(restarted) == isRefused);
          assertThat(problems(restarted))
              .singleElement()
              .returns(Severity.CRITICAL, Problem::severity)
              .extracting(Problem::text)
              .asString()
              .contains("tenant added")
              .doesNotContain("tenant old");
        });

    insert(old, unindexed, isPlaintext);
    run(
        Application.version(old, keys, Login.class),
        twin -> assertThat(refuses(twin)).isEqualTo(isRefused));
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"3, 12, true, false", "100, 150, true, true", "30, 1, false, false"})
  void decidesAsOneTableWouldInFurtherCases(
      int sound, int unindexed, boolean isPlaintext, boolean isRefused) {
    refusesOnlyWhatOneTableWithAllRowsWouldRefuse(sound, unindexed, isPlaintext, isRefused);
  }

  @Test
  void advisesAModeThatStoresNoPlaintext() {
    String accept = "latchkey.fields.plaintext.login.email=accept";
    insert(added, 12, true);
    insert(old, 12, true);

    run(
        routed(),
        application -> {
          assertThat(refusal(() -> Login.search("plain", application)).action())
              .contains(accept)
              .doesNotContain("=write");
          application.context().getBean(KnownRows.class).inspect();
          assertThat(problems(application))
              .map(Problem::text)
              .singleElement()
              .asString()
              .contains("tenant added, tenant old", accept);
        });
    run(
        routed(accept),
        application -> {
          assertThat(Login.search("plain", application)).hasSize(12);
          assertThat(application.reencrypt("customers").complete()).isTrue();
        });
    run(
        routed(),
        application -> {
          assertThat(Login.search("plain", application)).hasSize(12);
          assertThat(problems(application)).isEmpty();
        });
  }

  @Test
  void refusesWhileAFillHasLeftOutATenant() {
    run(
        routed("latchkey.reencryption.allowed-triggers=stop"),
        running -> {
          Login.saveFirst(100, running);
          insert(added, 20, false);
          old.execute("update login set email_index = null");
          added.execute(
              "create function stop() returns trigger language plpgsql as 'begin raise connection_failure; end'",
              "create trigger stop before update on login for each row execute function stop()");
          assertThat(running.reencrypt("index").complete()).isFalse();
        });
    assertThat(old.text("select count(email_index) from login")).isEqualTo("100");

    run(
        routed("latchkey.reencryption.allowed-triggers=stop"),
        restarted -> {
          await().until(() -> refuses(restarted));
          added.execute("drop trigger stop on login");
          restarted.awaitReencryption("index");
          assertThat(refuses(restarted)).isFalse();
        });
  }

  @Test
  void refusesAnUnfilledIndexBeforeTheLastTenantHasAnswered() {
    run(routed(), running -> Login.saveFirst(30, running));
    old.execute("update login set email_index = null");
    Thread startup = Thread.currentThread();
    CompletableFuture<Boolean> released = new CompletableFuture<>();
    Tenants withASlowOne =
        Tenants.of(
            () -> List.of("added", "old", "slow"),
            (tenant, task) -> {
              if (tenant.equals("slow") && !Thread.currentThread().equals(startup)) {
                released.join();
              }
              runAs(tenant.equals("old") ? "old" : "added", task);
            });

    run(
        routed(withASlowOne, "latchkey.fields.count-interval=0"),
        restarted -> {
          try {
            await()
                .untilAsserted(
                    () ->
                        assertThatThrownBy(() -> Login.search("1@x", restarted))
                            .hasStackTraceContaining("cannot be searched"));
          } finally {
            released.complete(true);
          }
        });
  }

  private void insert(Schema into, int rows, boolean isPlaintext) {
    into.jdbc()
        .sql("insert into login select 1000 + n, ? from generate_series(1, ?) n")
        .params(isPlaintext ? "plain" : old.text("select email from login where id = 2"), rows)
        .update();
  }

  private static boolean refuses(Application application) {
    Throwable failure =
        catchThrowable(() -> assertThat(Login.search("1@x", application)).containsExactly(1L));
    if (failure != null) {
      assertThat(failure).hasStackTraceContaining("cannot be searched");
    }
    return failure != null;
  }

  private static List<Problem> problems(Application application) {
    return application.context().getBean(KnownRows.class).problems();
  }

  private ApplicationContextRunner routed(String... properties) {
    return routed(
        Tenants.of(() -> List.of("added", "old"), RoutedSearchIntegrationTests::runAs), properties);
  }

  private ApplicationContextRunner routed(Tenants tenants, String... properties) {
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected Object determineCurrentLookupKey() {
            return TENANT.get();
          }
        };
    router.setTargetDataSources(Map.of("old", oldPool, "added", addedPool));
    return Application.version(old, keys, Login.class)
        .withPropertyValues(properties)
        .withBean(DataSource.class, () -> router)
        .withBean(Tenants.class, () -> tenants);
  }

  private static HikariDataSource pool(Schema schema) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(schema.url());
    pool.setUsername(schema.user());
    pool.setMinimumIdle(1);
    return pool;
  }

  private static void runAs(String tenant, Runnable task) {
    TENANT.set(tenant);
    try {
      task.run();
    } finally {
      TENANT.remove();
    }
  }
}
