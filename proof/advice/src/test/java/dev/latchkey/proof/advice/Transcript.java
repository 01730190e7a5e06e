package dev.latchkey.proof.advice;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.function.Executable;

/**
 * What Latchkey has said during a rollout, and what went wrong. A fault does not end the rollout.
 */
final class Transcript {

  private static final int SHOWN = 8;

  private final long start = System.nanoTime();
  private final StringBuilder text = new StringBuilder();

  /** The step at which each fault first occurred. */
  private final Map<String, String> faults = new LinkedHashMap<>();

  void note(String heading, String content) {
    text.append(
        "== %s (%.1f s)%n%s%n".formatted(heading, (System.nanoTime() - start) / 1e9, content));
  }

  void faults(String step, List<String> found) {
    note(step, found.stream().map("FAULT "::concat).collect(joining("\n")));
    found.forEach(each -> faults.putIfAbsent(each, step));
  }

  /** Runs a rollout, saves the transcript to a file, and fails if it has a fault. */
  void verify(Path file, Executable rollout) throws IOException {
    Throwable failure = null;
    try {
      rollout.execute();
    } catch (Throwable ex) {
      failure = ex;
      faults("The rollout has stopped", List.of(ex.toString()));
    }
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    if (!faults.isEmpty()) {
      String first =
          faults.entrySet().stream()
              .limit(SHOWN)
              .map(each -> each.getValue() + ": " + each.getKey())
              .collect(joining("\n"));
      throw new AssertionError(
          "%s faults, see %s%n%s".formatted(faults.size(), file, first), failure);
    }
  }
}
