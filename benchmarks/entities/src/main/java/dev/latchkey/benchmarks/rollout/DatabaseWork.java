package dev.latchkey.benchmarks.rollout;

import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.test.internal.database.MySqlServer;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.database.SessionCounters;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.hibernate.SessionFactory;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/**
 * Takes a unique column through its modes on PostgreSQL and MySQL, and prints what the server
 * counts: the rows that a search reads, and on MySQL the statements of a run.
 */
public final class DatabaseWork {

  private final String url;
  private final int rows;
  private final Path keys;
  private final JdbcTemplate jdbc;
  private final boolean isMySql;

  private DatabaseWork(String url, int rows, Path keys) {
    this.url = url;
    this.rows = rows;
    this.keys = keys;
    this.jdbc = new JdbcTemplate(new DriverManagerDataSource(url));
    this.isMySql = url.startsWith("jdbc:mysql:");
  }

  /** Runs with the sizes of the table as arguments (default: 2,000 and 20,000). */
  public static void main(String[] args) throws IOException {
    LoggingSystem.get(DatabaseWork.class.getClassLoader()).setLogLevel(null, LogLevel.ERROR);
    for (String url :
        List.of(
            PostgresServer.shared().url() + "?user=postgres",
            MySqlServer.shared().url() + "?user=root")) {
      for (String rows : args.length > 0 ? List.of(args) : List.of("2000", "20000")) {
        Path keys = Files.createTempDirectory("keys-");
        try {
          new DatabaseWork(url, Integer.parseInt(rows), keys).measure();
        } finally {
          FileSystemUtils.deleteRecursively(keys);
        }
      }
    }
  }

  private void measure() {
    System.out.printf("%s, %s rows%n", isMySql ? "MySQL" : "PostgreSQL", rows);
    fill();
    try (ConfigurableApplicationContext application = start(Plaintext.WRITE)) {
      search("WRITE, before the run", application);
      reencrypt(application);
      search("WRITE, after the run", application);
    }
    try (ConfigurableApplicationContext application = start(Plaintext.ACCEPT)) {
      search("ACCEPT, before the run", application);
      reencrypt(application);
      search("ACCEPT, after the run", application);
    }
    try (ConfigurableApplicationContext application = start(Plaintext.REFUSE)) {
      search("REFUSE", application);
    }
  }

  /** Both columns are unique, which is the most expensive case for a run. */
  private void fill() {
    jdbc.execute("drop table if exists customer");
    jdbc.execute(
        "create table customer (id bigint primary key, email varchar(255) unique, email_index %s unique)"
            .formatted(isMySql ? "varbinary(21)" : "bytea"));
    jdbc.execute(
        "insert into customer (id, email) values "
            + IntStream.range(0, rows)
                .mapToObj(id -> "(%s, '%s')".formatted(id, email(id)))
                .collect(joining(", ")));
  }

  private static String email(int id) {
    return "user" + id + "@example.com";
  }

  /** Starts the application with one connection, whose counters then contain all of its work. */
  private ConfigurableApplicationContext start(Plaintext mode) {
    return new SpringApplicationBuilder(Application.class)
        .run(
            "--spring.application.name=shop",
            "--latchkey.store.type=file",
            "--latchkey.fields.count-interval=0",
            "--latchkey.store.file.directory=" + keys.resolve("store"),
            "--latchkey.store.file.key=" + keys.resolve("key"),
            "--latchkey.keysets.customers.template=AES256_GCM",
            "--latchkey.keysets.index.template=HMAC_SHA256_PRF",
            "--latchkey.fields.plaintext.customer.email=" + mode,
            "--spring.datasource.url=" + url,
            "--spring.datasource.hikari.maximum-pool-size=1",
            "--spring.main.banner-mode=off",
            "--logging.level.root=error");
  }

  private void search(String state, ConfigurableApplicationContext application) {
    jdbc.execute(isMySql ? "analyze table customer" : "analyze customer");
    long read =
        sessions(application)
            .fromTransaction(
                session -> {
                  long before = session.doReturningWork(SessionCounters::rowsRead);
                  session
                      .createSelectionQuery("from Customer where email = :email", Customer.class)
                      .setParameter("email", email(rows / 2))
                      .getSingleResult();
                  return session.doReturningWork(SessionCounters::rowsRead) - before;
                });
    System.out.printf("  %s: a search reads %s rows%n", state, read);
  }

  private void reencrypt(ConfigurableApplicationContext application) {
    long before = isMySql ? statements(application) : 0;
    Rotator keyset = application.getBean(RotationService.class).owned("customers").orElseThrow();
    completeRun(keyset);
    if (isMySql) {
      System.out.printf(
          Locale.ROOT,
          "  The run sends %.2f statements for each row%n",
          (statements(application) - before) / (double) rows);
    }
  }

  static void completeRun(Rotator keyset) {
    keyset.perform(KeyAction.REENCRYPT, null, false, "benchmark");
    Awaitility.await()
        .atMost(Duration.ofHours(1))
        .until(
            () -> {
              KeysetStatus.Reencryption run = keyset.status().reencryption();
              if (run != null && (run.problem() != null || run.failed() > 0)) {
                throw new IllegalStateException("The run has failed: " + run);
              }
              return run != null && run.complete();
            });
  }

  private static long statements(ConfigurableApplicationContext application) {
    return sessions(application)
        .fromSession(session -> session.doReturningWork(SessionCounters::statements));
  }

  private static SessionFactory sessions(ConfigurableApplicationContext application) {
    return application.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
  }

  @Entity(name = "Customer")
  static class Customer {
    @Id long id;

    @Encrypted(value = "customers", index = @BlindIndex(keyset = "index"))
    String email = "";
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
