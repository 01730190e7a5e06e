package dev.latchkey.key.live.internal;

import com.google.crypto.tink.Parameters;
import dev.latchkey.LatchkeyException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The keysets that never existed in the store, and that startup has not created yet. Until then,
 * the application's data can show that their keys are in another store. Empty after startup.
 */
public final class AbsentKeysets {

  private final Map<String, Waiting> waiting = new ConcurrentHashMap<>();

  private volatile @Nullable LatchkeyException refusal;

  private record Waiting(Parameters parameters, BooleanSupplier open, Runnable create) {}

  /**
   * Lets the creation of a keyset wait.
   *
   * @param parameters those of the keys that it will have
   * @param open opens the keyset, or returns false if it still does not exist
   * @param create creates the keyset, or opens it if it exists by then
   */
  public void add(String name, Parameters parameters, BooleanSupplier open, Runnable create) {
    waiting.put(name, new Waiting(parameters, open, create));
  }

  /** The kind of keys that a keyset will have; null if it exists. */
  public @Nullable Parameters parameters(String name) {
    Waiting keyset = waiting.get(name);
    return keyset == null ? null : keyset.parameters;
  }

  /**
   * Lets each creation fail. A process that ends before it needs a key, such as the training run of
   * a build, is not affected.
   */
  public void forbid(LatchkeyException reason) {
    refusal = reason;
  }

  public boolean isForbidden() {
    return refusal != null;
  }

  public boolean contains(String name) {
    return waiting.containsKey(name);
  }

  /** Reads the store again, since another instance may have created the keyset meanwhile. */
  public boolean isStillAbsent(String name) {
    Waiting keyset = waiting.get(name);
    if (keyset != null && keyset.open.getAsBoolean()) {
      create(name);
    }
    return contains(name);
  }

  /** Creates a keyset now, and returns whether it was waiting. */
  public boolean create(String name) {
    Waiting keyset = waiting.get(name);
    if (keyset != null) {
      LatchkeyException reason = refusal;
      if (reason != null && !keyset.open.getAsBoolean()) {
        throw reason;
      }
      keyset.create.run();
      waiting.remove(name);
    }
    return keyset != null;
  }
}
