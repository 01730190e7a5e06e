package dev.latchkey.benchmarks.rollout;

import static java.util.Objects.requireNonNull;

import com.zaxxer.hikari.HikariDataSource;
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
import org.springframework.util.FileSystemUtils;

/**
 * Prints how many pages of a table and its indexes PostgreSQL reads for an instance without
 * requests.
 */
public final class IdleWork {

  private static final Duration INTERVAL = Duration.ofSeconds(6);

  /** A kind of table, with SQL for the ID of row {@code n}, and for whether it has a value. */
  private record Shape(String name, String id, String hasValue) {}

  private static final List<Shape> SHAPES =
      List.of(
          new Shape("Sequential IDs", "n::bigint", "true"),
          new Shape("Random UUIDs", "md5(n::text)::uuid", "true"),
          new Shape("A tenth is null", "n::bigint", "n % 10 > 0"));

  private final String url = PostgresServer.shared().url() + "?user=postgres";
  private final JdbcTemplate jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
  private final Path keys;

  private IdleWork(Path keys) {
    this.keys = keys;
  }

  /** Runs with the sizes of the table as arguments (default: 200,000 and 2,000,000). */
  public static void main(String[] args) throws IOException, InterruptedException {
    LoggingSystem.get(IdleWork.class.getClassLoader()).setLogLevel(null, LogLevel.ERROR);
    Path keys = Files.createTempDirectory("keys-");
    try {
      for (Shape shape : SHAPES) {
        for (String rows : args.length > 0 ? List.of(args) : List.of("200000", "2000000")) {
          new IdleWork(keys).measure(shape, Integer.parseInt(rows));
        }
      }
    } finally {
      FileSystemUtils.deleteRecursively(keys);
    }
  }

  private void measure(Shape shape, int rows) throws InterruptedException {
    fill(shape, rows);
    long before = pages();
    try (ConfigurableApplicationContext application = start()) {
      Thread.sleep(INTERVAL.toMillis() / 2);
      long started = pages(application);
      Thread.sleep(INTERVAL.toMillis());
      System.out.printf(
          "%s, %s rows: a start reads %s pages, an idle interval %s%n",
          shape.name, rows, started - before, pages(application) - started);
    }
  }

  /** Copies one encrypted row, since only its size and its keys matter. */
  private void fill(Shape shape, int rows) {
    jdbc.execute("drop table if exists customer, saved");
    jdbc.execute("create table customer (id bigint, email text, email_index bytea)");
    try (ConfigurableApplicationContext application = start()) {
      application
          .getBean(EntityManagerFactory.class)
          .runInTransaction(entities -> entities.persist(new DatabaseWork.Customer()));
    }
    jdbc.execute("alter table customer rename to saved");
    jdbc.execute(
        """
        create unlogged table customer with (autovacuum_enabled = false) as
        select %s as id, email, email_index from generate_series(1, %s) n left join saved on %s"""
            .formatted(shape.id, rows, shape.hasValue));
    jdbc.execute("alter table customer add primary key (id)");
    jdbc.execute("create index on customer (email_index)");
    jdbc.execute("vacuum analyze customer");
  }

  private ConfigurableApplicationContext start() {
    return new SpringApplicationBuilder(DatabaseWork.Application.class)
        .run(
            "--spring.application.name=shop",
            "--latchkey.store.type=file",
            "--latchkey.fields.count-interval=" + INTERVAL,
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
  private long pages(ConfigurableApplicationContext application) throws InterruptedException {
    application.getBean(HikariDataSource.class).getHikariPoolMXBean().softEvictConnections();
    return pages();
  }

  private long pages() throws InterruptedException {
    Thread.sleep(600); // the server publishes counters every 500 ms
    return requireNonNull(
        jdbc.queryForObject(
            "select heap_blks_read + heap_blks_hit + idx_blks_read + idx_blks_hit from pg_statio_user_tables where relname = 'customer'",
            Long.class));
  }
}
