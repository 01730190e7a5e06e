package dev.latchkey.secret.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.RotatingSecret;
import dev.latchkey.secret.SecretValue;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * The requirements that the users of a secret have for each version, such as a field. A version
 * that they cannot use must not replace one that they can.
 */
public final class SecretNeeds {

  private final Map<Object, Consumer<SecretValue>> checks = new ConcurrentHashMap<>();

  /** A secret that checks these requirements before it uses another version. */
  public interface Holder {
    SecretNeeds needs();
  }

  /**
   * Adds a need, unless the secret is not Latchkey's own.
   *
   * @param need equal for equal checks, of which only the first is kept
   * @param check throws a {@link LatchkeyException} for a version that does not meet it
   */
  public static void add(RotatingSecret secret, Object need, Consumer<SecretValue> check) {
    if (secret instanceof Holder holder && !holder.needs().checks.containsKey(need)) {
      holder.needs().checks.putIfAbsent(need, check);
    }
  }

  /** Fails if the next version does not meet a need that the one before meets. */
  public void requireMet(SecretValue before, SecretValue next) {
    checks.values().stream()
        .filter(each -> passes(each, before))
        .forEach(each -> each.accept(next));
  }

  private static boolean passes(Consumer<SecretValue> check, SecretValue value) {
    try {
      check.accept(value);
      return true;
    } catch (LatchkeyException ex) {
      return false;
    }
  }
}
