package dev.latchkey.benchmarks.entities;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionSource;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Re-encrypts and counts a text attribute with {@code @Encrypted} in PostgreSQL, and the same
 * column with a {@link TextLoop}, in turns. Also prints the heap in use during a run.
 */
public final class ReencryptingText {

  private static final String KEYSET = "customers";
  private static final int COUNTS = 7;

  private final DataSource dataSource;
  private final RotationService rotation;
  private final KeysetOwner keyset;
  private final Reencryption<?> ours;
  private final int rows;

  private ReencryptingText(ApplicationContext context, int rows) {
    this.dataSource = context.getBean(DataSource.class);
    this.rotation = context.getBean(RotationService.class);
    this.keyset = rotation.owned(KEYSET).orElseThrow();
    this.ours =
        context.getBean(ReencryptionSource.class).reencryptions().stream()
            .filter(each -> each.what().equalsIgnoreCase("rows of account.iban"))
            .findFirst()
            .orElseThrow();
    this.rows = rows;
  }

  /** Runs with the arguments {@code rows} (default: one million) and {@code times} (default: 3). */
  public static void main(String[] args) throws Exception {
    LoggingSystem.get(ReencryptingText.class.getClassLoader()).setLogLevel(null, LogLevel.ERROR);
    try (EmbeddedPostgres postgres =
            EmbeddedPostgres.builder().setPGStartupWait(Duration.ofSeconds(60)).start();
        ConfigurableApplicationContext context =
            new SpringApplicationBuilder(Application.class)
                .run(
                    "--latchkey.store.type=memory",
                    "--latchkey.keysets." + KEYSET + ".template=AES256_GCM",
                    "--spring.datasource.url=" + postgres.getJdbcUrl("postgres", "postgres"),
                    "--spring.jpa.hibernate.ddl-auto=create-only",
                    "--spring.main.banner-mode=off",
                    "--logging.level.root=error")) {
      ReencryptingText benchmark =
          new ReencryptingText(context, args.length > 0 ? Integer.parseInt(args[0]) : 1_000_000);
      benchmark.fill();
      benchmark.reencrypt(args.length > 1 ? Integer.parseInt(args[1]) : 3);
      benchmark.count();
    }
  }

  private void fill() throws GeneralSecurityException {
    new JdbcTemplate(dataSource)
        .update(
            "insert into account (id, iban) select n, ? from generate_series(1, ?) n",
            byHand().encrypt("DE02120300000000202051".getBytes(UTF_8)),
            rows);
  }

  /** The runs that show the heap, and warm up, come first. Then each side is first in turn. */
  private void reencrypt(int times) throws Exception {
    List<Long> heap = new ArrayList<>();
    Reencryption<?> watched =
        ours.onProgress(
            progress -> {
              if (progress.read() * 10 >= (long) rows * heap.size()) {
                heap.add(usedMebibytes());
              }
            });
    Callable<Long> loop = () -> byHand().reencrypt(activeKey());
    double ignored = afterRotation(() -> watched.run().reencrypted()) + afterRotation(loop);
    System.out.println("MiB of heap in use after garbage collection, at each tenth: " + heap);
    double[] hand = new double[times];
    double[] we = new double[times];
    for (int i = 0; i < 2 * times; i++) {
      if (i % 4 == 0 || i % 4 == 3) {
        we[i / 2] = rows / afterRotation(() -> ours.run().reencrypted());
      } else {
        hand[i / 2] = rows / afterRotation(loop);
      }
    }
    print(
        "%,d rows: by hand %,.0f rows/s, Latchkey %,.0f rows/s, ratio %.2f%n",
        hand, we, median(hand) / median(we));
  }

  private void count() throws Exception {
    new JdbcTemplate(dataSource).execute("vacuum full analyze account");
    TextLoop loop = byHand();
    KeysetId id = keyset.definition().id();
    long key = keyset.data().metadata().active().id();
    double[] hand = new double[COUNTS];
    double[] we = new double[COUNTS];
    for (int i = 0; i < COUNTS; i++) {
      hand[i] = 1000 * seconds(() -> loop.count((int) key));
      we[i] = 1000 * seconds(() -> ours.count(id, key));
    }
    print(
        "Counting %,d rows: by hand %,.0f ms, Latchkey %,.0f ms, ratio %.2f%n",
        hand, we, median(we) / median(hand));
  }

  private double afterRotation(Callable<Long> task) throws Exception {
    keyset.perform(KeyAction.ROTATE, null, true, "benchmark");
    new JdbcTemplate(dataSource).execute("vacuum analyze account");
    return seconds(task);
  }

  private double seconds(Callable<Long> task) throws Exception {
    long start = System.nanoTime();
    long done = task.call();
    if (done != rows) {
      throw new IllegalStateException("%s of %s rows".formatted(done, rows));
    }
    return (System.nanoTime() - start) / 1e9;
  }

  private TextLoop byHand() throws GeneralSecurityException {
    KeysetHandle keys = rotation.registry().snapshot(KEYSET).handle();
    return new TextLoop(dataSource, keys.getPrimitive(RegistryConfiguration.get(), Aead.class));
  }

  private int activeKey() {
    return (int) keyset.data().metadata().active().id();
  }

  private void print(String format, double[] hand, double[] we, double relativeTime) {
    System.out.printf(Locale.ROOT, format, rows, median(hand), median(we), relativeTime);
  }

  private static double median(double[] values) {
    return Arrays.stream(values).sorted().skip(values.length / 2).findFirst().orElseThrow();
  }

  private static long usedMebibytes() {
    System.gc();
    return (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) >> 20;
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  static class Application {}

  @Entity(name = "Account")
  static class Account {
    @Id long id;

    @Encrypted(KEYSET)
    String iban = "";
  }
}
