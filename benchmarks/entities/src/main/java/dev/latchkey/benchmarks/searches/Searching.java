package dev.latchkey.benchmarks.searches;

import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.RotationService;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.jpa.HibernatePersistenceConfiguration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.jpa.repository.support.JpaRepositoryFactory;
import org.springframework.data.repository.Repository;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;

/**
 * Finds one row among many in PostgreSQL by an encrypted attribute whose index has three keys. It
 * alternates with the same search by hand, and with a plain column with and without Latchkey.
 */
public final class Searching {

  private static final String INDEX = "customers-index";

  /** The rows that are searched. The others have random indexes. */
  private static final int SEARCHED = 600;

  private final ApplicationContext context;
  private final JdbcTemplate jdbc;
  private final SessionFactory factory;

  private Searching(ApplicationContext context) {
    this.context = context;
    this.jdbc = new JdbcTemplate(context.getBean(DataSource.class));
    this.factory = context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
  }

  /** Runs with the arguments {@code rows} (default: one million) and {@code rounds} (10,000). */
  public static void main(String[] args) throws IOException {
    LoggingSystem.get(Searching.class.getClassLoader()).setLogLevel(null, LogLevel.ERROR);
    try (EmbeddedPostgres postgres =
        EmbeddedPostgres.builder().setPGStartupWait(Duration.ofSeconds(60)).start()) {
      new JdbcTemplate(postgres.getPostgresDatabase())
          .execute(
              "create table customer (id bigint, email text, email_index bytea, address text)");
      try (ConfigurableApplicationContext context =
          new SpringApplicationBuilder(Application.class)
              .run(
                  "--latchkey.store.type=memory",
                  "--latchkey.keysets.customers.template=AES256_GCM",
                  "--latchkey.keysets." + INDEX + ".template=HMAC_SHA256_PRF",
                  "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"),
                  "--spring.main.banner-mode=off",
                  "--logging.level.root=error")) {
        Searching benchmark = new Searching(context);
        benchmark.fill(args.length > 0 ? Integer.parseInt(args[0]) : 1_000_000);
        benchmark.compare(args.length > 1 ? Integer.parseInt(args[1]) : 10_000);
      }
    }
  }

  /** Half of the rows are of the previous key. The third key is the spare. */
  private void fill(int rows) {
    save(0, SEARCHED / 2);
    context
        .getBean(RotationService.class)
        .owned(INDEX)
        .orElseThrow()
        .perform(KeyAction.ROTATE, null, true, "benchmark");
    save(SEARCHED / 2, SEARCHED);
    jdbc.update(
        "insert into customer select n, email, substr(email_index, 1, 5) || decode(md5(n::text),"
            + " 'hex'), 'user' || n || '@example.com' from generate_series(?, ?) n, customer where"
            + " id = 0",
        SEARCHED,
        rows - 1);
    jdbc.execute("create index by_index on customer (email_index)");
    jdbc.execute("create index by_address on customer (address)");
    jdbc.execute("analyze customer");
  }

  private void save(int from, int to) {
    factory.inTransaction(
        session -> {
          for (int id = from; id < to; id++) {
            Customer customer = new Customer();
            customer.id = id;
            customer.email = email(id);
            customer.address = email(id);
            session.persist(customer);
          }
        });
  }

  private static String email(int id) {
    return "user" + id + "@example.com";
  }

  private void compare(int rounds) {
    var index = context.getBean(BlindIndexes.class).of(INDEX);
    Customers customers = repository(factory, Customers.class);
    try (SessionFactory alone =
        new HibernatePersistenceConfiguration("alone")
            .managedClass(PlainCustomer.class)
            .property("jakarta.persistence.nonJtaDataSource", context.getBean(DataSource.class))
            .createEntityManagerFactory()) {
      double[] times =
          medians(
              rounds,
              List.of(
                  customers::findByEmail,
                  email -> customers.findByEmailIndexIn(index.of(email)),
                  repository(factory, PlainCustomers.class)::findByAddress,
                  repository(alone, PlainCustomers.class)::findByAddress));
      System.out.printf(
          Locale.ROOT,
          "findByEmail with %d index keys: %.0f µs, ratio to the search by hand %.3f, to a plain"
              + " column %.3f%nA plain column: %.0f µs, ratio to Hibernate alone %.3f%n",
          index.count(),
          times[0] / 1e3,
          times[0] / times[1],
          times[0] / times[2],
          times[2] / 1e3,
          times[2] / times[3]);
    }
    System.out.println(
        "Searches that used the database index, as far as PostgreSQL has counted them: "
            + jdbc.queryForObject(
                "select idx_scan from pg_stat_user_indexes where indexrelname = 'by_index'",
                Long.class));
  }

  /** The first half of the rounds warms up. The order changes with each round. */
  private static double[] medians(int rounds, List<Function<String, Optional<?>>> searches) {
    long[][] times = new long[searches.size()][rounds];
    int[][] orders = {
      {0, 1, 2, 3}, {1, 0, 3, 2}, {2, 3, 0, 1}, {3, 2, 1, 0}, {0, 3, 1, 2}, {1, 2, 0, 3}
    };
    for (int round = 0; round < 2 * rounds; round++) {
      for (int search : orders[round % orders.length]) {
        String email = email((round + 151 * search) % SEARCHED);
        long start = System.nanoTime();
        var _ = searches.get(search).apply(email).orElseThrow();
        times[search][round % rounds] = System.nanoTime() - start;
      }
    }
    return Arrays.stream(times)
        .mapToDouble(each -> (double) Arrays.stream(each).sorted().toArray()[rounds / 2])
        .toArray();
  }

  private static <R> R repository(EntityManagerFactory factory, Class<R> type) {
    return new JpaRepositoryFactory(SharedEntityManagerCreator.createSharedEntityManager(factory))
        .getRepository(type);
  }

  interface Customers extends Repository<Customer, Long> {
    Optional<Customer> findByEmail(String email);

    Optional<Customer> findByEmailIndexIn(Collection<byte[]> indexes);
  }

  interface PlainCustomers extends Repository<PlainCustomer, Long> {
    Optional<PlainCustomer> findByAddress(String address);
  }

  /** The index has an attribute only for the search by hand. */
  @Entity(name = "Customer")
  static class Customer {
    @Id long id;

    @Encrypted(value = "customers", index = @BlindIndex(attribute = "emailIndex", keyset = INDEX))
    String email = "";

    byte @Nullable [] emailIndex;

    String address = "";
  }

  @Entity(name = "PlainCustomer")
  @Table(name = "customer")
  static class PlainCustomer {
    @Id long id;

    @Column(name = "address")
    String address = "";
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}
}
