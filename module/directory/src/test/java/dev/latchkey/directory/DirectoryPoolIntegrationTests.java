package dev.latchkey.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.test.internal.MountedVolume;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.database.TableReaders;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/**
 * Four threads read a table while the user of their pool is replaced, as fast as possible. The name
 * of each user is also its password, which shows a mixture of two versions.
 */
class DirectoryPoolIntegrationTests {

  private static final int REPLACEMENTS = Integer.getInteger("latchkey.volume.replacements", 20);

  private final PostgresServer database = PostgresServer.shared();

  @TempDir Path root;

  @Test
  void failsNoReadWhileAVolumeIsReplaced() {
    MountedVolume volume = new MountedVolume(root.resolve("orders-db"));
    readWhileReplacing("volume", user -> volume.write(Map.of("username", user, "password", user)));
  }

  /** Readers can see half of it at any time, but none is used before it has settled. */
  @Test
  void failsNoReadWhileAFileIsWritten() {
    readWhileReplacing(
        "file",
        user -> {
          String text = "{\"username\":\"%1$s\",\"password\":\"%1$s\"}".formatted(user);
          try (OutputStream file = Files.newOutputStream(root.resolve("orders-db"))) {
            file.write(text.substring(0, text.length() / 2).getBytes(UTF_8));
            Thread.yield();
            file.write(text.substring(text.length() / 2).getBytes(UTF_8));
          } catch (IOException ex) {
            throw new UncheckedIOException(ex);
          }
        });
  }

  /**
   * The files settled between two versions. Following them would find the second one too late for
   * the pool, which gives up when its first login fails.
   */
  @Test
  void readsAMixedPairAgainWhenTheDatabaseRejectsIt() throws Exception {
    Path files = Files.createDirectory(root.resolve("orders-db"));
    Files.writeString(files.resolve("username"), newUser("mixed", 2));
    Files.writeString(files.resolve("password"), "mixed1");
    try (ConfigurableApplicationContext context = run(Duration.ofMillis(1500))) {
      RotatingSecret secret = context.getBean(Application.class).ordersDb;
      assertThatThrownBy(() -> database.connect(secret.get("username"), secret.get("password")))
          .isInstanceOf(SQLException.class)
          .hasMessageContaining("password authentication failed");

      Files.writeString(files.resolve("password"), "mixed2");

      TableReaders.read(context.getBean(HikariDataSource.class));
      assertThat(secret.get("password")).isEqualTo("mixed2");
    }
  }

  private void readWhileReplacing(String kind, Consumer<String> write) {
    AtomicInteger mixed = new AtomicInteger();
    AtomicInteger used = new AtomicInteger();
    AtomicBoolean ended = new AtomicBoolean();
    write.accept(newUser(kind, 0));
    try (ConfigurableApplicationContext context = run(Duration.ofMillis(50));
        TableReaders readers = TableReaders.start(context.getBean(HikariDataSource.class))) {
      RotatingSecret secret = context.getBean(Application.class).ordersDb;
      secret.onRotation(
          value -> {
            used.incrementAndGet();
            if (!isOneWholeVersion(value)) {
              mixed.incrementAndGet();
            }
          });
      CompletableFuture<Void> looking =
          CompletableFuture.runAsync(
              () -> {
                while (!ended.get()) {
                  boolean ignored = secret.refresh(Duration.ofSeconds(5));
                }
              });
      try {
        for (int i = 1; i <= REPLACEMENTS; i++) {
          String user = newUser(kind, i);
          write.accept(user);
          if (i % 10 == 0) {
            await().until(() -> secret.get("username").equals(user));
          }
        }
      } finally {
        ended.set(true);
      }
      looking.join();
      HikariDataSource pool = context.getBean(HikariDataSource.class);
      await().until(() -> TableReaders.user(pool), (kind + REPLACEMENTS)::equals);
      long goal = readers.report().reads() + 20;
      await().until(() -> readers.report().reads() > goal);

      System.out.printf(
          "MEASURED %s replaced %d times, %d versions used: %s%n",
          kind, REPLACEMENTS, used.get(), readers.report());
      assertThat(readers.report().failures()).isZero();
      assertThat(mixed).hasValue(0);
      assertThat(used).hasPositiveValue();
    }
  }

  /** Half of a JSON file has no fields, and an exception in a listener would only be logged. */
  private static boolean isOneWholeVersion(SecretValue value) {
    Object username = value.values().get("username");
    return username != null && username.equals(value.values().get("password"));
  }

  private String newUser(String kind, int number) {
    String user = kind + number;
    database.execute(
        "CREATE ROLE %1$s LOGIN PASSWORD '%1$s' IN ROLE %2$s"
            .formatted(user, PostgresServer.READERS));
    return user;
  }

  private ConfigurableApplicationContext run(Duration settle) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .run(
            "--spring.datasource.url=" + database.url(),
            "--latchkey.directory.root=" + root,
            "--latchkey.directory.settle=%dms".formatted(settle.toMillis()),
            "--latchkey.secrets.orders-db.reference=dir@orders-db",
            "--latchkey.datasource.secret=orders-db",
            "--latchkey.datasource.drain=1s");
  }

  @Configuration
  @EnableAutoConfiguration
  static class Application {

    @RotatingKey("orders-db")
    RotatingSecret ordersDb;
  }
}
