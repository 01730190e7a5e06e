package dev.latchkey.benchmarks.table;

import static dev.latchkey.benchmarks.table.ReencryptingTable.INDEX;
import static dev.latchkey.benchmarks.table.ReencryptingTable.VALUES;
import static dev.latchkey.benchmarks.table.ReencryptingTable.print;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.PredefinedAeadParameters;
import com.google.crypto.tink.prf.PredefinedPrfParameters;
import com.google.crypto.tink.prf.PrfConfig;
import com.google.crypto.tink.prf.PrfSet;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/**
 * Starts the action {@code reencrypt} as users do, in a new JVM, and subtracts its time on an empty
 * table. The baseline is a {@link RowLoop} in this JVM, which is warmed up.
 */
public final class ReencryptingAction {

  private final PersonTable table;
  private final Path store;

  /** Null if the loop and the action connect directly. */
  private final @Nullable DistantDatabase distant;

  private final String url;

  private record Cost(double seconds, long roundTrips) {}

  private record Times(Cost loop, Cost action, Cost empty) {

    double ratio() {
      return (action.seconds - empty.seconds) / loop.seconds;
    }
  }

  private ReencryptingAction(
      EmbeddedPostgres postgres, @Nullable DistantDatabase distant, Path store) {
    this.table = new PersonTable(postgres.getPostgresDatabase());
    this.store = store;
    this.distant = distant;
    this.url = distant == null ? postgres.getJdbcUrl("postgres", "postgres") : distant.url();
  }

  /**
   * Runs with the arguments {@code rows} (default: 200,000) and {@code times} (default: 3). With a
   * third argument, {@code rate}, other than 0, it measures how well a run keeps that rate instead.
   * A fourth argument, {@code latency}, counts the round trips to the database, and adds so many
   * milliseconds to each.
   */
  public static void main(String[] args) throws Exception {
    LoggingSystem.get(ReencryptingAction.class.getClassLoader()).setLogLevel(null, LogLevel.ERROR);
    int rows = args.length > 0 ? Integer.parseInt(args[0]) : 200_000;
    int times = args.length > 1 ? Integer.parseInt(args[1]) : 3;
    int rate = args.length > 2 ? Integer.parseInt(args[2]) : 0;
    Duration latency = args.length > 3 ? Duration.ofMillis(Long.parseLong(args[3])) : null;
    AeadConfig.register();
    PrfConfig.register();
    Path store = Files.createTempDirectory("latchkey");
    try (EmbeddedPostgres postgres =
            EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofSeconds(60))
                .setServerConfig("autovacuum", "off")
                .start();
        DistantDatabase distant =
            latency == null ? null : DistantDatabase.before(postgres.getPort(), latency)) {
      ReencryptingAction benchmark = new ReencryptingAction(postgres, distant, store);
      benchmark.table.create();
      benchmark.perform(true, "--spring.main.web-application-type=none"); // creates the keysets
      if (rate > 0) {
        benchmark.measureRate(rows, times, rate);
      } else {
        benchmark.measure(rows, times);
      }
    } finally {
      FileSystemUtils.deleteRecursively(store);
    }
  }

  private void measureRate(int rows, int times, int rate) throws Exception {
    for (int i = 0; i < times; i++) {
      Cost[] empty = actions(0, rate);
      Cost[] actions = actions(rows, rate);
      for (int run = 0; run < actions.length; run++) {
        double reached = rows / (actions[run].seconds - empty[run].seconds);
        print(
            "%s, %,d rows: %.0f rows per second, %.2f of the rate",
            run == 0 ? "First encryption" : "After a rotation", rows, reached, reached / rate);
      }
    }
  }

  private void measure(int rows, int times) throws Exception {
    loops(rows / 10); // warms up
    List<Times> first = new ArrayList<>();
    List<Times> rotated = new ArrayList<>();
    for (int i = 0; i < times; i++) {
      Cost[] loops = loops(rows);
      Cost[] empty = actions(0, 0);
      Cost[] actions = actions(rows, 0);
      first.add(new Times(loops[0], actions[0], empty[0]));
      rotated.add(new Times(loops[1], actions[1], empty[1]));
    }
    report("First encryption", rows, first);
    report("After a rotation", rows, rotated);
  }

  private void report(String name, int rows, List<Times> all) {
    double median = all.stream().mapToDouble(Times::ratio).sorted().toArray()[all.size() / 2];
    print("%s, %,d rows: ratio %.2f", name, rows, median);
    for (Times each : all) {
      print(
          "  loop %.1f s, action %.1f s, on an empty table %.1f s: ratio %.2f",
          each.loop.seconds, each.action.seconds, each.empty.seconds, each.ratio());
      if (distant != null) {
        long trips = each.action.roundTrips - each.empty.roundTrips;
        print(
            "  round trips: loop %,d, action %,d more than on an empty table: ratio %.2f",
            each.loop.roundTrips, trips, (double) trips / each.loop.roundTrips);
      }
    }
  }

  /** Returns the cost of the first encryption, and the cost after a rotation. */
  private Cost[] loops(int rows) throws Exception {
    KeysetHandle keys =
        KeysetHandle.generateNew(PredefinedAeadParameters.AES256_GCM, RegistryConfiguration.get());
    KeysetHandle rotated =
        KeysetHandle.newBuilder(keys)
            .addEntry(
                KeysetHandle.generateEntryFromParameters(PredefinedAeadParameters.AES256_GCM)
                    .withRandomId()
                    .makePrimary())
            .build();
    table.fill(rows);
    return new Cost[] {cost(() -> loop(keys).run(true)), cost(() -> loop(rotated).run(false))};
  }

  private RowLoop loop(KeysetHandle keys) throws GeneralSecurityException {
    KeysetHandle index =
        KeysetHandle.generateNew(
            PredefinedPrfParameters.HMAC_SHA256_PRF, RegistryConfiguration.get());
    return new RowLoop(
        new DriverManagerDataSource(url),
        keys.getPrimitive(RegistryConfiguration.get(), Aead.class),
        index.getPrimitive(RegistryConfiguration.get(), PrfSet.class));
  }

  private Cost[] actions(int rows, int rate) throws Exception {
    String limit = "--latchkey.rate=" + rate;
    String keyset = "--latchkey.keyset=" + VALUES;
    table.fill(rows);
    Cost first = cost(() -> perform(true, keyset, limit, "--latchkey.action=reencrypt"));
    perform(false, keyset, "--latchkey.action=rotate", "--latchkey.force=true");
    Cost rotated = cost(() -> perform(false, keyset, limit, "--latchkey.action=reencrypt"));
    return new Cost[] {first, rotated};
  }

  private interface Task {
    void run() throws Exception;
  }

  /** Fails unless the task has moved all values to one new key. */
  private Cost cost(Task task) throws Exception {
    table.keep();
    table.reset();
    List<String> before = table.heads();
    long trips = roundTrips();
    long start = System.nanoTime();
    task.run();
    Cost cost = new Cost((System.nanoTime() - start) / 1e9, roundTrips() - trips);
    List<String> after = table.heads();
    if (!before.isEmpty() && (after.size() != 1 || before.containsAll(after))) {
      throw new IllegalStateException("Not all values have a new key");
    }
    return cost;
  }

  private long roundTrips() {
    return distant == null ? 0 : distant.roundTrips();
  }

  private void perform(boolean isFirst, String... arguments) throws Exception {
    Class<?> entity = isFirst ? ReencryptingTable.Adopting.class : ReencryptingTable.Adopted.class;
    ProcessBuilder java =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            ReencryptingTable.Application.class.getName(),
            "--entity=" + entity.getName(),
            "--spring.application.name=benchmark",
            "--latchkey.store.type=file",
            "--latchkey.store.file.directory=" + store.resolve("store"),
            "--latchkey.store.file.key=" + store.resolve("store.key"),
            "--latchkey.keysets." + VALUES + ".template=AES256_GCM",
            "--latchkey.keysets." + INDEX + ".template=HMAC_SHA256_PRF",
            "--spring.datasource.url=" + url);
    java.command().addAll(List.of(arguments));
    Process process = java.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IllegalStateException(output);
    }
  }
}
