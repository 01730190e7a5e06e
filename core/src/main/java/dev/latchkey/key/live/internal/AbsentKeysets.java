package dev.latchkey.key.live.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;

/**
 * The keysets that never existed in the store, and that startup has not created yet. Until then,
 * the application's data can show that their keys are in another store. Empty after startup.
 */
public final class AbsentKeysets {

  private final Map<String, Waiting> waiting = new ConcurrentHashMap<>();

  private record Waiting(BooleanSupplier open, Runnable create) {}

  /**
   * Lets the creation of a keyset wait.
   *
   * @param open opens the keyset, or returns false if it still does not exist
   * @param create creates the keyset, or opens it if it exists by then
   */
  public void add(String name, BooleanSupplier open, Runnable create) {
    waiting.put(name, new Waiting(open, create));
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
      keyset.create.run();
      waiting.remove(name);
    }
    return keyset != null;
  }
}
