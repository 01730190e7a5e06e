package dev.latchkey.test.internal;

import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretValue;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A secret that never rotates, for tests of startup. */
public final class FixedSecret implements RotatingSecret {

  private final SecretValue value;

  public FixedSecret(Map<String, String> fields) {
    MemorySecretSource store = new MemorySecretSource();
    store.write("fixed", new HashMap<>(fields), 0);
    value = store.read("fixed", null).orElseThrow();
  }

  @Override
  public String name() {
    return "fixed";
  }

  @Override
  public SecretValue current() {
    return value;
  }

  @Override
  public Optional<SecretValue> previous() {
    return Optional.empty();
  }

  @Override
  public void onRotation(Consumer<SecretValue> listener) {}

  @Override
  public boolean refresh(Duration atMost) {
    return false;
  }

  @Override
  public Duration overlap() {
    return Duration.ZERO;
  }

  @Override
  public void extendOverlap(Duration atLeast) {}
}
