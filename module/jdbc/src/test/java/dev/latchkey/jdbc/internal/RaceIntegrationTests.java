package dev.latchkey.jdbc.internal;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.test.internal.TestKeysets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * Several instances rotate the same keysets at the same time. {@code -Dlatchkey.race.keysets} and
 * {@code .rotations} let them race longer.
 */
class RaceIntegrationTests {

  private static final int KEYSETS = Integer.getInteger("latchkey.race.keysets", 5);
  private static final int ROTATIONS = Integer.getInteger("latchkey.race.rotations", 5);

  private static final Duration PERIOD = Duration.ofDays(90);

  private final WarpedTime time = new WarpedTime();
  private final KeyEncryptionKeys keys = new MemoryKeyEncryptionKeys();

  @ParameterizedTest
  @CsvSource({"postgres, 2", "postgres, 5", "mariadb, 2", "mariadb, 5"})
  void addsExactlyOneKeyPerRotationWhenInstancesRace(String database, int count) throws Exception {
    String owner = "race-%s-%d".formatted(database, count);
    ExecutorService threads = Executors.newFixedThreadPool(count);
    List<HikariDataSource> pools = new ArrayList<>();
    try {
      List<List<KeysetOwner>> instances = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        pools.add(pool(database.equals("postgres") ? Databases.postgres() : Databases.mariaDb()));
        instances.add(instance(owner, pools.get(i)));
      }
      each(threads, instances, KeysetOwner::open);
      List<Set<Long>> known = instances.get(0).stream().map(RaceIntegrationTests::keyIds).toList();

      for (int rotation = 1; rotation <= ROTATIONS; rotation++) {
        time.advance(PERIOD);
        each(threads, instances, KeysetOwner::refresh);
        each(threads, instances, KeysetOwner::refresh);

        for (int i = 0; i < KEYSETS; i++) {
          Set<Long> now = keyIds(instances.get(0).get(i));
          assertThat(now).hasSize(known.get(i).size() + 1).containsAll(known.get(i));
          for (List<KeysetOwner> instance : instances) {
            assertThat(keyIds(instance.get(i))).isEqualTo(now);
            assertThat(instance.get(i).status().generation()).isEqualTo(1 + rotation);
            assertThat(instance.get(i).status().problem()).isNull();
          }
          known.get(i).addAll(now);
        }
      }
    } finally {
      threads.shutdownNow();
      pools.forEach(HikariDataSource::close);
    }
  }

  private static HikariDataSource pool(DriverManagerDataSource dataSource) {
    HikariDataSource pool = new HikariDataSource();
    pool.setDataSource(dataSource);
    pool.setMaximumPoolSize(2);
    return pool;
  }

  private List<KeysetOwner> instance(String owner, HikariDataSource pool) {
    Database database = new Database(null, "latchkey_keysets", DatabaseInitializationMode.ALWAYS);
    database.open(pool, null);
    TestKeysets repository = new TestKeysets(time.on(new JdbcKeysetStore(database)), keys);
    return IntStream.range(0, KEYSETS)
        .mapToObj(
            i -> {
              KeysetTemplate template = KeysetTemplate.of("AES256_GCM");
              KeysetId id = new KeysetId(owner, "keyset-" + i);
              return repository.owner(
                  TestKeysets.own(
                      id,
                      template,
                      RotationPolicy.of("", PERIOD, Duration.ofDays(1), Duration.ZERO, false),
                      true,
                      null),
                  new KeysetRegistry(Map.of(id.name(), template.family())),
                  time,
                  event -> {});
            })
        .toList();
  }

  /** Lets all instances do the same at the same time. */
  private static void each(
      ExecutorService threads, List<List<KeysetOwner>> instances, Consumer<KeysetOwner> action)
      throws Exception {
    List<Callable<Void>> tasks = new ArrayList<>();
    for (List<KeysetOwner> instance : instances) {
      tasks.add(
          () -> {
            instance.forEach(action);
            return null;
          });
    }
    for (Future<Void> each : threads.invokeAll(tasks)) {
      each.get();
    }
  }

  private static Set<Long> keyIds(KeysetOwner rotator) {
    Set<Long> ids = new HashSet<>();
    rotator.status().metadata().keys().forEach(key -> ids.add(key.id()));
    return ids;
  }
}
