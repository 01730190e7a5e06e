package dev.latchkey.test;

import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A secret whose rotations a test places exactly, even between two calls of a client. */
final class ScriptedSecret implements RotatingSecret {

  static final String NAME = "contract";

  private final MemorySecretSource store = new MemorySecretSource();
  private final List<Consumer<SecretValue>> listeners = new CopyOnWriteArrayList<>();
  private final AtomicInteger readsUntilRotation = new AtomicInteger();
  private final AtomicInteger rejections = new AtomicInteger();
  private SecretValue current;
  private SecretValue announced;
  private @Nullable SecretValue previous;

  ScriptedSecret(Map<String, String> fields) {
    store.write(NAME, new HashMap<>(fields), 0);
    current = store.read(NAME, null).orElseThrow();
    announced = current;
  }

  /** Stores the next version, which the application learns of only if it asks. */
  synchronized void store(Map<String, String> fields) {
    store.write(NAME, new HashMap<>(fields), stored().version());
  }

  /** Starts using the stored version with one of the next calls of {@link #current}, from 1. */
  void rotateAtRead(int read) {
    readsUntilRotation.set(read);
  }

  /** Starts using the stored version, and calls the listeners. */
  void rotate() {
    readsUntilRotation.set(0);
    unannounced().ifPresent(value -> listeners.forEach(listener -> listener.accept(value)));
  }

  private synchronized Optional<SecretValue> unannounced() {
    useStored();
    if (announced.version() == current.version()) {
      return Optional.empty();
    }
    announced = current;
    return Optional.of(current);
  }

  private synchronized void useStored() {
    SecretValue stored = stored();
    if (stored.version() != current.version()) {
      previous = current;
      current = stored;
    }
  }

  private SecretValue stored() {
    return store.read(NAME, null).orElseThrow();
  }

  private synchronized SecretValue held() {
    return current;
  }

  int rejections() {
    return rejections.get();
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public SecretValue current() {
    if (readsUntilRotation.decrementAndGet() == 0) {
      useStored();
    }
    return held();
  }

  @Override
  public synchronized Optional<SecretValue> previous() {
    return Optional.ofNullable(previous);
  }

  @Override
  public void onRotation(Consumer<SecretValue> listener) {
    listeners.add(listener);
  }

  /** Reads on another thread, as a real secret does. A planned rotation keeps its moment. */
  @Override
  public boolean refresh(Duration atMost) {
    if (readsUntilRotation.get() > 0) {
      return false;
    }
    long before = held().version();
    CompletableFuture.runAsync(this::rotate, task -> new Thread(task, NAME).start())
        .copy()
        .completeOnTimeout(null, atMost.toMillis(), TimeUnit.MILLISECONDS)
        .join();
    return held().version() != before;
  }

  @Override
  public boolean reject(SecretValue value, Duration atMost) {
    rejections.incrementAndGet();
    return value.version() != held().version() || refresh(atMost);
  }

  @Override
  public Duration overlap() {
    return Duration.ZERO;
  }

  @Override
  public void extendOverlap(Duration atLeast) {}
}
