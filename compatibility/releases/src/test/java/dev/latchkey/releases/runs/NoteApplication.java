package dev.latchkey.releases.runs;

import static org.awaitility.Awaitility.await;

import dev.latchkey.fields.annotation.BlindIndex;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.reencryption.Tenants;
import dev.latchkey.releases.keysets.KeysetApplication;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.MappedSuperclass;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;

/** The application that both versions run, so it uses only the API of the release. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration(exclude = DataJdbcRepositoriesAutoConfiguration.class)
public class NoteApplication {

  /** The exit code of a process that has halted in the middle of a run. */
  static final int KILLED = 137;

  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  public static void main(String[] arguments) {
    SpringApplication.run(NoteApplication.class, arguments).close();
  }

  /**
   * A run loses the database once it has read more values than {@code outage-after}. After {@code
   * kill-after}, its progress is stored, it writes a little more, and the process halts.
   */
  @Bean
  DataSource dataSource(Environment environment, ApplicationContext context) {
    long outage = environment.getProperty("outage-after", Long.class, Long.MAX_VALUE);
    long kill = environment.getProperty("kill-after", Long.class, Long.MAX_VALUE);
    Path store = Path.of(environment.getRequiredProperty("latchkey.store.file.directory"), "store");
    AtomicInteger connections = new AtomicInteger();
    return new DelegatingDataSource(databases(urls(environment))) {
      @Override
      public Connection getConnection() throws SQLException {
        long read =
            Thread.currentThread().getName().startsWith("latchkey-reencrypt")
                ? KeysetApplication.status(context, "notes").at("/reencryption/read").asLong(0)
                : 0;
        if (read > outage) {
          throw new SQLException("The database is not reachable", "08001");
        }
        int late = read > kill ? connections.incrementAndGet() : 0;
        if (late == 1) {
          awaitWrite(store);
          awaitWrite(store); // the first may have begun earlier
        } else if (late > 3) {
          Runtime.getRuntime().halt(KILLED);
        }
        return super.getConnection();
      }
    };
  }

  private static void awaitWrite(Path file) {
    long before = file.toFile().lastModified();
    await().atMost(Duration.ofMinutes(1)).until(() -> file.toFile().lastModified() != before);
  }

  private static List<String> urls(Environment environment) {
    return List.of(environment.getRequiredProperty("urls", String[].class));
  }

  private static DataSource databases(List<String> urls) {
    Map<Object, Object> tenants = new HashMap<>();
    for (String url : urls) {
      tenants.put("tenant" + tenants.size(), DataSourceBuilder.create().url(url).build());
    }
    DataSource first = (DataSource) Objects.requireNonNull(tenants.get("tenant0"));
    if (urls.size() == 1) {
      return first;
    }
    AbstractRoutingDataSource router =
        new AbstractRoutingDataSource() {
          @Override
          protected @Nullable Object determineCurrentLookupKey() {
            return TENANT.get();
          }
        };
    router.setTargetDataSources(tenants);
    router.setDefaultTargetDataSource(first);
    router.initialize();
    return router;
  }

  @Bean
  @ConditionalOnExpression("'${urls}'.contains(',')")
  Tenants tenants() {
    return Tenants.of(
        () -> List.of("tenant0", "tenant1"),
        (tenant, task) -> {
          TENANT.set(tenant);
          try {
            task.run();
          } finally {
            TENANT.remove();
          }
        });
  }

  /** Only one of the entities maps the table. */
  @Bean
  PersistenceManagedTypes entities(Environment environment) {
    return PersistenceManagedTypes.of(environment.getRequiredProperty("entity"));
  }

  @MappedSuperclass
  static class Content {
    @Encrypted(value = "notes", plaintext = Plaintext.ACCEPT)
    @Nullable String author;

    @Encrypted(value = "notes", plaintext = Plaintext.ACCEPT, index = @BlindIndex(keyset = "index"))
    @Nullable String email;

    @Encrypted(value = "notes", plaintext = Plaintext.ACCEPT)
    byte @Nullable [] photo;
  }

  @Entity(name = "note")
  static class Note extends Content {
    @Id long id;

    @Encrypted(value = "notes", plaintext = Plaintext.ACCEPT, bindTo = "id")
    @Nullable String body;
  }

  /** On MySQL, its ID is a {@code binary(16)}. */
  @Entity(name = "note")
  static class NoteWithUuid extends Content {
    @Id @Nullable UUID id;

    @Encrypted(value = "notes", plaintext = Plaintext.ACCEPT)
    @Nullable String body;
  }

  @Entity(name = "note")
  static class NoteWithTime extends Content {
    @Id @Nullable LocalDateTime id;

    @Encrypted(value = "notes", plaintext = Plaintext.ACCEPT)
    @Nullable String body;
  }
}
