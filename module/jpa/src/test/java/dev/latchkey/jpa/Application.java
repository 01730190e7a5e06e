package dev.latchkey.jpa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.LatchkeyException;
import dev.latchkey.jpa.Database.Schema;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.RotationRefusedException;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.RotationService;
import dev.latchkey.key.rotation.internal.Rotator;
import jakarta.persistence.EntityManagerFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.Lifecycle;

/** A running application whose keys and rows outlive it, so that another version can follow. */
public record Application(ApplicationContext context) {

  /** One version of an application, with the keysets {@code customers} and {@code index}. */
  public static ApplicationContextRunner version(Schema schema, Path keys, Class<?>... entities) {
    return Entities.with(entities)
        .withPropertyValues(
            "latchkey.owner=shop",
            "latchkey.store.type=file",
            "latchkey.store.file.directory=" + keys.resolve("store"),
            "latchkey.store.file.key=" + keys.resolve("key"),
            "latchkey.rotation.recent-use=0s",
            "latchkey.reencryption.unsearched-tables=" + schema.otherTables(),
            "latchkey.keysets.customers.rotation.decrypt-for=30d",
            "latchkey.keysets.customers.rotation.destroy-after=10ms",
            "latchkey.keysets.index.template=HMAC_SHA256_PRF",
            "latchkey.keysets.index.rotation.decrypt-for=30d",
            "latchkey.keysets.index.rotation.destroy-after=10ms",
            "spring.datasource.url=" + schema.url(),
            "spring.datasource.username=" + schema.user(),
            "spring.datasource.hikari.minimum-idle=1",
            "spring.jpa.hibernate.ddl-auto=none");
  }

  public static void run(ApplicationContextRunner version, Consumer<Application> test) {
    version.run(
        context -> {
          if (context.getStartupFailure() != null) {
            throw context.getStartupFailure();
          }
          test.accept(new Application(context));
        });
  }

  /** Why a version does not start. */
  public static LatchkeyException refusal(ApplicationContextRunner version) {
    AtomicReference<Throwable> failure = new AtomicReference<>();
    version.run(context -> failure.set(context.getStartupFailure()));
    return ours(failure.get());
  }

  /** Why a task is refused. */
  public static LatchkeyException refusal(ThrowingCallable task) {
    return ours(catchThrowable(task));
  }

  private static LatchkeyException ours(Throwable failure) {
    assertThat(failure).as("the refusal").isNotNull();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof LatchkeyException ours) {
        return ours;
      }
    }
    throw new AssertionError("Not a refusal of Latchkey", failure);
  }

  /** Runs the statements that an error advises. */
  public static void follow(LatchkeyException advice, Schema schema) {
    String[] statements =
        advice.action().lines().filter(line -> line.startsWith("    ")).toArray(String[]::new);
    assertThat(statements).isNotEmpty();
    schema.execute(statements);
  }

  public SessionFactory factory() {
    return context.getBean(EntityManagerFactory.class).unwrap(SessionFactory.class);
  }

  public void inTransaction(Consumer<Session> work) {
    factory().inTransaction(work);
  }

  public void save(Object entity) {
    inTransaction(session -> session.persist(entity));
  }

  public <T> T find(Class<T> type, Object id) {
    return factory().fromTransaction(session -> session.find(type, id));
  }

  public KeysetOwner keyset(String name) {
    return context.getBean(RotationService.class).owned(name).orElseThrow();
  }

  /** Returns the bean that follows runs. While it is stopped, no run starts unasked. */
  public Lifecycle jobs() {
    return context.getBean("latchkeyReencryptionJobs", Lifecycle.class);
  }

  /** Returns the key that was active. */
  public long rotate(String name) {
    long old = keyset(name).status().metadata().active().id();
    keyset(name).perform(KeyAction.ROTATE, null, true, "unknown");
    return old;
  }

  /** Runs the job to its end, or until it reports a problem. */
  public KeysetStatus.Reencryption reencrypt(String name) {
    return complete(name, KeyAction.REENCRYPT, false);
  }

  /** The same for any action that starts the job. */
  public KeysetStatus.Reencryption complete(String name, KeyAction action, boolean force) {
    Rotator keyset = keyset(name);
    KeysetStatus.Reencryption earlier = keyset.status().reencryption();
    return await()
        .until(
            () -> {
              KeysetStatus.Reencryption job = keyset.status().reencryption();
              if (job == null || (earlier != null && job.startedAt().equals(earlier.startedAt()))) {
                keyset.perform(action, null, force, "unknown"); // until the last one has ended
                return null;
              }
              return job;
            },
            job -> job != null && (job.complete() || job.problem() != null));
  }

  /** Waits for a job that an earlier version has left open. */
  public void awaitReencryption(String name) {
    keyset(name).perform(KeyAction.REENCRYPT, null, false, "unknown");
    await().until(() -> keyset(name).status().reencryption(), job -> job != null && job.complete());
  }

  /** Rotates, re-encrypts and destroys the old key, without forcing its end. */
  public void endKey(String name) {
    long old = rotate(name);
    KeysetStatus.Reencryption job = reencrypt(name);
    assertThat(job.problem()).isNull();
    assertThat(job.failed()).isZero();
    destroy(name, old);
  }

  public void destroy(String name, long key) {
    Rotator keyset = keyset(name);
    keyset.perform(KeyAction.SCHEDULE_DESTROY, key, false, "unknown");
    await()
        .ignoreException(RotationRefusedException.class)
        .until(
            () -> {
              if (!isDestroyed(keyset, key)) {
                keyset.perform(KeyAction.DESTROY, key, false, "unknown");
              }
              return isDestroyed(keyset, key);
            });
  }

  private static boolean isDestroyed(Rotator keyset, long key) {
    return keyset
        .status()
        .metadata()
        .find(key)
        .map(each -> each.state() == KeyState.DESTROYED)
        .orElse(true);
  }

  private static ConditionFactory await() {
    return Awaitility.await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20))
        .atMost(Duration.ofSeconds(60));
  }
}
