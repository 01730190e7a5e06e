package dev.latchkey.jpa.twin;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.core.NestedExceptionUtils;

/** Performs the same operations on both twins of a model, and compares what they observe. */
final class Twins {

  private final Side plain;
  private final Side encrypted;
  private final List<String> history = new ArrayList<>();

  /** The operations that both twins completed. */
  private int completed;

  Twins(Side plain, Side encrypted) {
    this.plain = plain;
    this.encrypted = encrypted;
  }

  int completed() {
    return completed;
  }

  /** The first difference, followed by the model and the last operations. */
  Optional<String> compare(int operations, Random random) {
    for (int n = 1; n <= operations; n++) {
      Optional<String> fault = perform(random.nextLong(), n).or(this::compareRows);
      if (fault.isPresent()) {
        List<String> last = history.subList(Math.max(0, history.size() - 3), history.size());
        return Optional.of(
            "%s%n  %s%n  %s".formatted(fault.get(), plain.model, String.join("\n  ", last)));
      }
    }
    return Optional.empty();
  }

  private Optional<String> perform(long seed, long unused) {
    Throwable failure = failure(encrypted, seed, unused);
    history.add(encrypted.observed.toString());
    if (failure != null && encrypted.mayBeRefused && Refusals.lists(failure)) {
      return Optional.empty(); // the rows show whether anything was lost
    }
    Throwable expected = failure(plain, seed, unused);
    if (!name(failure).equals(name(expected))) {
      return difference(describe(expected), describe(failure));
    }
    completed += failure == null ? 1 : 0;
    return difference(plain.observed, encrypted.observed).or(this::compareStatements);
  }

  /** Only one twin has re-encryptions, and the twins search with different queries. */
  private Optional<String> compareStatements() {
    return encrypted.observed.stream().anyMatch(each -> each.matches(".*(re-encrypt|rotate).*"))
            || plain.statements.stream().noneMatch(each -> each.matches("(insert|update) .*"))
        ? Optional.empty()
        : difference(Addition.outline(plain.statements), Addition.outline(encrypted.statements));
  }

  private static Throwable failure(Side side, long seed, long unused) {
    side.observed.clear();
    side.statements = List.of();
    side.mayBeRefused = false;
    try {
      side.statements =
          side.context
              .getBean(Recorder.class)
              .record(new Operations(side, seed, unused)::performOne);
      return null;
    } catch (RuntimeException | AssertionError ex) { // Hibernate has assertions
      return ex;
    }
  }

  private Optional<String> compareRows() {
    return new Columns(encrypted)
        .fault()
        .or(() -> difference(outcome(plain::rows), outcome(encrypted::rows)));
  }

  private static Object outcome(Supplier<?> reading) {
    try {
      return reading.get();
    } catch (RuntimeException ex) {
      return describe(ex);
    }
  }

  private static Optional<String> difference(Object plain, Object encrypted) {
    return plain.equals(encrypted)
        ? Optional.empty()
        : Optional.of("plain:     %s%nencrypted: %s".formatted(plain, encrypted));
  }

  private static String name(Throwable failure) {
    return failure == null
        ? ""
        : NestedExceptionUtils.getMostSpecificCause(failure).getClass().getName();
  }

  static String describe(Throwable failure) {
    if (failure == null) {
      return "no failure";
    }
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    return cause + " at " + Stream.of(cause.getStackTrace()).limit(4).toList();
  }
}
