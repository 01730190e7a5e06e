package dev.latchkey.jpa.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.fields.BlindIndex;
import dev.latchkey.fields.BlindIndexes;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.jdbc.JdbcStoreAutoConfiguration;
import dev.latchkey.jpa.Entities;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.ReencryptionSource;
import dev.latchkey.test.internal.database.PostgresServer;
import dev.latchkey.test.internal.process.JavaProcess;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * A table of plaintext is encrypted and indexed while the application reads, writes and searches,
 * and although the instance that encrypts it is killed.
 */
class MovingPlaintextIntegrationTests {

  private static final int ROWS = Integer.getInteger("latchkey.test.rows", 2_000);
  private static final int THREADS = 4;
  private static final String STARTED = "started";

  /** The heap is measured as often as that, if there are so many rows. */
  private static final int MEASURED_ROWS = 200_000;

  private static final long MEGABYTE = 1 << 20;

  @Entity(name = "Patient")
  @Table(name = "patient")
  static class Patient {
    @Id Long id;

    @Encrypted(
        value = "patients",
        plaintext = Plaintext.ACCEPT,
        index =
            @dev.latchkey.fields.annotation.BlindIndex(
                attribute = "nameIndex",
                keyset = "patients-index"))
    String name;

    byte[] nameIndex;
  }

  private record Database(String url, String user, String bytes, String numbers) {}

  /** How often each name has changed, since names would fill the heap. */
  private final int[] changes = new int[ROWS + 1];

  private final Set<Integer> hasWritten = ConcurrentHashMap.newKeySet();
  private final List<Long> heap = new ArrayList<>();
  private volatile boolean indexed;
  private volatile boolean done;

  @Test
  void losesNothingOnPostgreSql(@TempDir Path directory) throws Exception {
    losesNothing(
        new Database(
            PostgresServer.shared().url(),
            "postgres",
            "bytea",
            "generate_series(1, %d) as rows(id)"),
        directory);
  }

  @Test
  @Tag("thorough")
  void losesNothingOnH2(@TempDir Path directory) throws Exception {
    losesNothing(
        new Database(
            "jdbc:h2:file:%s/rows;AUTO_SERVER=TRUE;LOCK_TIMEOUT=60000",
            "sa", "varbinary(255)", "system_range(1, %d) as rows(id)"),
        directory);
  }

  private void losesNothing(Database database, Path directory) throws Exception {
    String url = database.url.formatted(directory);
    JdbcClient jdbc = JdbcClient.create(new DriverManagerDataSource(url, database.user, ""));
    jdbc.sql(
            "create table patient (id bigint primary key, name varchar(255), name_index %s)"
                .formatted(database.bytes))
        .update();
    jdbc.sql(
            "insert into patient select id, 'name ' || id || ', 0', null from "
                + database.numbers.formatted(ROWS + 1))
        .update();
    jdbc.sql("create index patient_name on patient (name_index)").update();

    ApplicationContextRunner instance = instance(url, database.user, directory);
    instance.run(
        surviving -> {
          ExecutorService users = Executors.newFixedThreadPool(THREADS);
          try {
            List<Future<?>> working = new ArrayList<>();
            Process other = startOther(url, database.user, directory);
            try {
              // Traffic would compete with its startup for the processor.
              Awaitility.await()
                  .atMost(Duration.ofMinutes(3))
                  .until(() -> Files.exists(directory.resolve(STARTED)) || !other.isAlive());
              for (int i = 0; i < THREADS; i++) {
                int thread = i;
                working.add(users.submit(() -> work(thread, surviving)));
              }
              awaitWritesInProgress(working);
              killDuringItsRun(other, surviving);
            } finally {
              other.destroyForcibly();
            }
            await(
                "patients",
                surviving,
                status -> status.complete() || "rows of patient.name".equals(status.data()));
            indexed = true;
            await("patients", surviving, KeysetStatus.Reencryption::complete);
            assertThat(heap).allMatch(used -> used < heap.get(0) + 50);
            assertThat(
                    jdbc.sql("select count(*) from patient where name not like 'lk:%'")
                        .query(Long.class)
                        .single())
                .isZero();

            Rotator index = keyset("patients-index", surviving);
            long old = index.status().metadata().active().id();
            index.perform(KeyAction.ROTATE, null, true, "unknown");
            awaitWritesInProgress(working);
            reencrypt("patients-index", surviving);
            index.perform(KeyAction.DISABLE, old, false, "unknown");

            done = true;
            for (Future<?> each : working) {
              each.get();
            }
          } finally {
            done = true;
            users.shutdown();
          }
          for (Reencryption<?> table :
              surviving.getBean(ReencryptionSource.class).reencryptions()) {
            assertThat(table.countByKey().unknown()).as(table.what()).isZero();
            assertThat(table.countByKey().counts()).as(table.what()).hasSize(1);
          }
        });
    jdbc.sql("drop table patient").update();
    jdbc.sql("drop table latchkey_keysets").update();
  }

  /** A forced rotation does not wait for them, and they may still use the previous key. */
  private void awaitWritesInProgress(List<Future<?>> working) {
    hasWritten.clear();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> hasWritten.size() == THREADS || working.stream().anyMatch(Future::isDone));
  }

  /** Starts another instance, which requests the run when it reads a byte. */
  private static Process startOther(String url, String user, Path directory) throws IOException {
    return JavaProcess.of(
            MovingPlaintextIntegrationTests.class.getName(), url, user, directory.toString())
        .redirectOutput(Path.of("target", "moving-instance.log").toFile())
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  /** The instance cannot complete its run, since the last row is locked. */
  private void killDuringItsRun(Process other, ApplicationContext surviving) throws Exception {
    try (Connection connection = surviving.getBean(DataSource.class).getConnection()) {
      connection.setAutoCommit(false);
      connection
          .createStatement()
          .execute("select 1 from patient where id = %d for update".formatted(ROWS + 1));
      try {
        other.getOutputStream().write(1);
        other.getOutputStream().flush();
        await("patients", surviving, status -> status.read() > 0);
        assertThat(keyset("patients", surviving).status().reencryption().instance())
            .endsWith("/" + other.pid());
      } finally {
        other.destroyForcibly().waitFor();
        connection.rollback();
      }
    }
  }

  /** The other instance. */
  public static void main(String[] arguments) {
    instance(arguments[0], arguments[1], Path.of(arguments[2]))
        .run(
            context -> {
              Rotator patients = keyset("patients", context);
              Files.createFile(Path.of(arguments[2], STARTED));
              if (System.in.read() > 0) {
                patients.perform(KeyAction.REENCRYPT, null, false, "unknown");
                new CountDownLatch(1).await();
              }
            });
  }

  private static ApplicationContextRunner instance(String url, String user, Path directory) {
    return Entities.with(Patient.class)
        .withConfiguration(AutoConfigurations.of(JdbcStoreAutoConfiguration.class))
        .withPropertyValues(
            "latchkey.store.type=jdbc",
            "latchkey.store.jdbc.initialize-schema=always",
            "latchkey.kms.type=file",
            "latchkey.store.file.key=" + directory.resolve("key"),
            "latchkey.owner=clinic",
            "latchkey.refresh.interval=1s",
            "latchkey.keysets.patients.template=AES256_GCM",
            "latchkey.keysets.patients-index.template=HMAC_SHA256_PRF",
            "spring.datasource.url=" + url,
            "spring.datasource.username=" + user,
            "spring.jpa.hibernate.ddl-auto=none");
  }

  private void reencrypt(String keyset, ApplicationContext application) {
    keyset(keyset, application).perform(KeyAction.REENCRYPT, null, false, "unknown");
    await(keyset, application, KeysetStatus.Reencryption::complete);
  }

  private void await(
      String keyset, ApplicationContext application, Predicate<KeysetStatus.Reencryption> state) {
    Awaitility.await(keyset)
        .atMost(Duration.ofSeconds(60 + ROWS / 200))
        .until(
            () -> {
              KeysetStatus.Reencryption status =
                  keyset(keyset, application).status().reencryption();
              if (status != null && status.read() / MEASURED_ROWS > heap.size()) {
                measureHeap(status);
              }
              return status != null && state.test(status);
            });
  }

  private void measureHeap(KeysetStatus.Reencryption status) {
    System.gc();
    long used = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MEGABYTE;
    heap.add(used);
    System.out.printf("%s: heap %d MB, %s%n", Instant.now(), used, status);
  }

  private static Rotator keyset(String name, ApplicationContext application) {
    return application.getBean(RotationService.class).find(name).orElseThrow();
  }

  /** Each thread has rows of its own, so that it knows what they contain. */
  private void work(int thread, ApplicationContext application) {
    SessionFactory factory =
        application.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
    BlindIndex index = application.getBean(BlindIndexes.class).of("patients-index");
    Random random = new Random(thread);
    for (int i = 1; !done; i++) {
      int id = THREADS * (1 + random.nextInt(ROWS / THREADS)) - thread;
      String before = name(id);
      if (indexed) {
        assertThat(find(before, factory, index)).containsExactly((long) id);
      }
      changes[id] = i;
      factory.inTransaction(
          session -> {
            Patient patient = session.find(Patient.class, (long) id);
            assertThat(patient.name).isEqualTo(before);
            patient.name = name(id);
          });
      assertThat(find(name(id), factory, index)).containsExactly((long) id);
      hasWritten.add(thread);
      LockSupport.parkNanos(5_000_000); // leaves the re-encryption some processor time
    }
  }

  private String name(int id) {
    return "name %d, %d".formatted(id, changes[id]);
  }

  private static List<Long> find(String name, SessionFactory factory, BlindIndex index) {
    return factory.fromTransaction(
        session ->
            session
                .createSelectionQuery(
                    "select id from Patient where nameIndex in :names", Long.class)
                .setParameterList("names", index.of(name))
                .getResultList());
  }
}
