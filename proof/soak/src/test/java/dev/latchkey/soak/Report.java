package dev.latchkey.soak;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What happened, and every violation. The first of each kind comes with its evidence. */
final class Report {

  private final Log log = Log.named("soak");
  private final Log all = Log.named("violations");
  private final Map<String, Violation> violations = new LinkedHashMap<>();

  private record Violation(int count, String first) {}

  void note(String text) {
    String line = now() + " " + text;
    log.add(line);
    System.out.println(line);
  }

  void violation(String kind, String detail) {
    violation(kind, detail, () -> "");
  }

  synchronized void violation(String kind, String detail, Supplier<String> evidence) {
    all.add("%s %s: %s".formatted(now(), kind, detail));
    Violation known = violations.get(kind);
    if (known == null) {
      note("VIOLATION %s: %s".formatted(kind, detail));
      violations.put(kind, new Violation(1, "%s %s%n%s".formatted(now(), detail, evidence.get())));
    } else {
      violations.put(kind, new Violation(known.count() + 1, known.first()));
    }
  }

  /** Runs one part of the soak. If it throws, the next parts still run. */
  void attempt(String part, Runnable task) {
    try {
      task.run();
    } catch (RuntimeException ex) {
      violation("Cannot " + part, ex.toString(), () -> List.of(ex.getStackTrace()).toString());
    }
  }

  synchronized List<String> violations() {
    return violations.entrySet().stream()
        .map(
            each ->
                "%n%n%s (%s times), first at %s"
                    .formatted(each.getKey(), each.getValue().count(), each.getValue().first()))
        .toList();
  }

  private static Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.MILLIS);
  }
}
