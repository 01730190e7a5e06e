package dev.latchkey.env.internal;

import dev.latchkey.env.internal.raw.Comparison;
import dev.latchkey.env.internal.raw.HiddenProperty;
import dev.latchkey.env.internal.raw.HiddenReferences;
import dev.latchkey.env.internal.raw.NotComparableException;
import dev.latchkey.env.internal.raw.NotEmptyProperties;
import dev.latchkey.internal.DaemonThreads;
import dev.latchkey.internal.Purpose;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Compares the hidden references of a serving application with the values that hide them: once,
 * after startup, and on a thread of its own. The comparison generates no secret, and {@link
 * ComparedSecrets} takes no lease. Equal values are logged at INFO, and all other results at WARN.
 */
public final class HiddenLookups {

  private static final Logger logger = LoggerFactory.getLogger(HiddenReferences.class);

  /** Lets an application that stops right after startup report its results. */
  private static final long GRACE_MILLIS = 2000;

  private final StartupReader reader;
  private final AtomicBoolean reported = new AtomicBoolean();

  private volatile @Nullable ConfigurableEnvironment serving;
  private volatile @Nullable Thread comparing;
  private volatile List<Comparison> results = List.of();

  /** The sources of secrets, for the time of the comparison. */
  public interface Sources extends AutoCloseable {

    SecretSource get(String prefix);

    @Override
    void close();
  }

  HiddenLookups(StartupReader reader) {
    this.reader = reader;
  }

  /** Called before beans are created. Fails if a property is empty that must not be. */
  void prepare(ConfigurableEnvironment environment) {
    if (StartupReader.isAheadOfTime()
        || !reader.properties().isEnabled()
        || ProcessKind.isSpringTest(environment)
        || (StoreChoice.isInMemory(environment) && ProcessKind.of(environment) == ProcessKind.TEST)
        || ProcessPurpose.in(environment) == Purpose.TRAINING) {
      return;
    }
    new NotEmptyProperties(environment)
        .check(new ComparedSecrets(reader, HiddenLookups::refuseToRead)::get);
    new HiddenReferences(environment).refuseEmptyVariables();
    if (ProcessPurpose.in(environment) == Purpose.SERVICE) {
      serving = environment;
    }
  }

  private static SecretSource refuseToRead(String prefix) {
    throw new NotComparableException("Startup has not read the secret from " + prefix);
  }

  /** Starts the comparison, and returns immediately. */
  public synchronized void compare(Supplier<Sources> sources) {
    List<HiddenProperty> hidden = findOnce();
    if (!hidden.isEmpty()) {
      Thread thread =
          DaemonThreads.named("latchkey-comparison").newThread(() -> compare(hidden, sources));
      comparing = thread;
      thread.start();
    }
  }

  private void compare(List<HiddenProperty> hidden, Supplier<Sources> sources) {
    try (Sources open = sources.get()) {
      ComparedSecrets secrets = new ComparedSecrets(reader, open::get);
      results = HiddenProperty.compareAll(hidden, secrets::get);
    } finally {
      report();
    }
  }

  private synchronized List<HiddenProperty> findOnce() {
    ConfigurableEnvironment environment = serving;
    serving = null;
    if (environment == null) {
      return List.of();
    }
    try {
      List<HiddenProperty> hidden = new HiddenReferences(environment).find();
      results = hidden.stream().map(it -> it.uncompared("The secret was not read yet")).toList();
      return hidden;
    } catch (RuntimeException ex) { // the message of another library may contain a value
      logger.warn("Hidden references were not compared: {}", ex.getClass().getName());
      return List.of();
    }
  }

  private void report() {
    if (reported.compareAndSet(false, true)) {
      List<Comparison> all = results;
      Comparison.textOfEqual(all).ifPresent(logger::info);
      for (Comparison each : all) {
        if (each.result() != Comparison.Result.EQUAL) {
          logger.warn("{}", each.text());
        }
      }
    }
  }

  /** Returns the results so far. Reads nothing. */
  public List<Comparison> results() {
    return results;
  }

  /** Logs what was not compared: a hidden reference may be the reason why startup has failed. */
  public void close() {
    findOnce();
    Thread thread = comparing;
    comparing = null;
    if (thread != null) {
      try {
        thread.join(GRACE_MILLIS);
      } catch (InterruptedException ex) {
        Thread.currentThread().interrupt();
      }
      thread.interrupt();
    }
    report();
  }
}
