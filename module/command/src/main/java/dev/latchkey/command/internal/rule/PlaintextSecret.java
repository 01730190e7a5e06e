package dev.latchkey.command.internal.rule;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * A part of a setting's value that is a secret.
 *
 * @param start index in the value
 * @param end index after the secret
 * @param why what shows that it is a secret, without the secret
 * @param isExample whether it is more likely an example of a secret, which cannot be proven
 */
public record PlaintextSecret(int start, int end, String why, boolean isExample) {

  static final String BY_NAME = "named like a secret";

  /** Whether only the name of its setting shows that it is a secret. */
  public boolean isFoundByName() {
    return why.endsWith(BY_NAME);
  }

  public PlaintextSecret asExample() {
    return new PlaintextSecret(start, end, why, true);
  }

  /** The same secret in a longer value, with what is special about its place there. */
  public PlaintextSecret within(int offset, String place) {
    return new PlaintextSecret(offset + start, offset + end, place + ", " + why, isExample);
  }

  static boolean isCertain(Optional<PlaintextSecret> found) {
    return found.isPresent() && !found.get().isExample();
  }

  /** The first of two results, unless only the second is more than an example. */
  static Optional<PlaintextSecret> either(
      Optional<PlaintextSecret> first, Supplier<Optional<PlaintextSecret>> next) {
    if (isCertain(first)) {
      return first;
    }
    Optional<PlaintextSecret> second = next.get();
    return first.isEmpty() || isCertain(second) ? second : first;
  }
}
