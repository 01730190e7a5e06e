package dev.latchkey.benchmarks.rollout;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.benchmarks.tenants.TenantCustomer;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.test.internal.database.PostgresServer;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.util.FileSystemUtils;

/**
 * Prints how much of a table and its indexes PostgreSQL reads for an instance without requests, and
 * for a run.
 */
public final class IdleWork {

  private static final Duration INTERVAL = Duration.ofSeconds(6);
  private static final int TENANTS = 4;

  /** A kind of table, with SQL for the ID of row {@code n}, and for whether it has a value. */
  private record Shape(String name, String id, String hasValue, Key key) {}

  /** The primary key, and how the entity maps it. */
  private enum Key {
    PLAIN,
    COMPOSITE,
    /** The key {@code (tenant, id)} in a partition for each tenant, mapped as {@code id}. */
    PARTITIONED
  }

  private record Work(long pages, long entries) {
    String since(Work before) {
      return "%s pages (%s entries)".formatted(pages - before.pages, entries - before.entries);
    }
  }

  private static final List<Shape> SHAPES =
      List.of(
          new Shape("Sequential IDs", "n::bigint", "true", Key.PLAIN),
          new Shape("Random UUIDs", "md5(n::text)::uuid", "true", Key.PLAIN),
          new Shape("A tenth is null", "n::bigint", "n % 10 > 0", Key.PLAIN),
          new Shape("A composite key", "n::bigint", "true", Key.COMPOSITE),
          new Shape("Partitions by tenant", "n::bigint", "true", Key.PARTITIONED));

  private final String url = PostgresServer.shared().url() + "?user=postgres";
  private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
  private final Path keys;

  private IdleWork(Path keys) {
    this.keys = keys;
  }

  /**
   * Runs with the sizes of the table as arguments (default: 100,000 and 300,000). The system
   * property {@code shapes} selects kinds of tables by a regular expression.
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    LoggingSystem.get(IdleWork.class.getClassLoader()).setLogLevel(null, LogLevel.ERROR);
    Path keys = Files.createTempDirectory("keys-");
    try {
      String names = System.getProperty("shapes", ".*");
      for (Shape shape : SHAPES.stream().filter(it -> it.name.matches(names)).toList()) {
        for (String rows : args.length > 0 ? List.of(args) : List.of("100000", "300000")) {
          new IdleWork(keys).measure(shape, Integer.parseInt(rows));
        }
      }
    } finally {
      FileSystemUtils.deleteRecursively(keys);
    }
  }

  private void measure(Shape shape, int rows) throws InterruptedException {
    fill(shape, rows);
    Work before = work();
    try (ConfigurableApplicationContext application = start(shape.key, INTERVAL)) {
      Thread.sleep(INTERVAL.toMillis() / 2);
      Work started = work(application);
      Thread.sleep(INTERVAL.toMillis());
      System.out.printf(
          "%s, %s rows: a start reads %s, an idle interval %s%n",
          shape.name, rows, started.since(before), work(application).since(started));
    }
    try (ConfigurableApplicationContext application = start(shape.key, Duration.ZERO)) {
      Work idle = work(application);
      reencrypt(application);
      System.out.printf("  A run reads %s%n", work(application).since(idle));
    }
  }

  /** Changes every row, and leaves out the counts that follow a rotation and a run. */
  private static void reencrypt(ConfigurableApplicationContext application) {
    KeysetOwner keyset =
        application.getBean(RotationService.class).owned("customers").orElseThrow();
    keyset.data().countWith(() -> {});
    keyset.perform(KeyAction.ROTATE, null, true, "benchmark");
    DatabaseWork.completeRun(keyset);
  }

  /** Copies one encrypted row, since only its size and its keys matter. */
  private void fill(Shape shape, int rows) {
    jdbc.execute("drop table if exists customer, saved cascade");
    jdbc.execute("create table customer (id bigint, email text, email_index bytea)");
    try (ConfigurableApplicationContext application = start(Key.PLAIN, Duration.ZERO)) {
      application
          .getBean(EntityManagerFactory.class)
          .runInTransaction(entities -> entities.persist(new DatabaseWork.Customer()));
    }
    jdbc.execute("alter table customer rename to saved");
    jdbc.execute(
        "create view copies as select n %% %s as tenant, %s as id, email, email_index from generate_series(1, %s) n left join saved on %s"
            .formatted(TENANTS, shape.id, rows, shape.hasValue));
    String options = " with (autovacuum_enabled = false)";
    if (shape.key == Key.PARTITIONED) {
      jdbc.execute("create table customer (like copies) partition by list (tenant)");
      for (int tenant = 0; tenant < TENANTS; tenant++) {
        jdbc.execute(
            "create unlogged table customer_%1$s partition of customer for values in (%1$s)"
                    .formatted(tenant)
                + options);
      }
    } else {
      jdbc.execute("create unlogged table customer (like copies)" + options);
    }
    jdbc.execute("insert into customer table copies");
    jdbc.execute(
        "alter table customer add primary key "
            + (shape.key == Key.PLAIN ? "(id)" : "(tenant, id)"));
    jdbc.execute("create index on customer (email_index)");
    jdbc.execute("vacuum analyze customer");
  }

  private ConfigurableApplicationContext start(Key key, Duration interval) {
    Class<?> entity = key == Key.COMPOSITE ? TenantCustomer.class : DatabaseWork.Customer.class;
    return new SpringApplicationBuilder(DatabaseWork.Application.class)
        .initializers(
            context ->
                context
                    .getBeanFactory()
                    .registerSingleton("entities", PersistenceManagedTypes.of(entity.getName())))
        .run(
            "--spring.application.name=shop",
            "--latchkey.store.type=file",
            "--latchkey.fields.count-interval=" + interval,
            "--latchkey.store.file.directory=" + keys.resolve("store"),
            "--latchkey.store.file.key=" + keys.resolve("key"),
            "--latchkey.keysets.customers.template=AES256_GCM",
            "--latchkey.keysets.index.template=HMAC_SHA256_PRF",
            "--spring.datasource.url=" + url,
            "--spring.datasource.hikari.minimum-idle=0",
            "--spring.main.banner-mode=off",
            "--logging.level.root=error");
  }

  /** A session hands in its counters at the latest when it ends. */
  private Work work(ConfigurableApplicationContext application) throws InterruptedException {
    application.getBean(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
    return work();
  }

  private Work work() throws InterruptedException {
    Thread.sleep(600); // the server publishes counters every 500 ms
    return requireNonNull(
        jdbc.queryForObject(
            """
            select sum(heap_blks_read + heap_blks_hit + idx_blks_read + idx_blks_hit),
              sum(pg_stat_get_tuples_returned(relid)
                + (select sum(idx_tup_read) from pg_stat_user_indexes i where i.relid = t.relid))
            from pg_statio_user_tables t where relname like 'customer%'""",
            (row, number) -> new Work(row.getLong(1), row.getLong(2))));
  }
}
