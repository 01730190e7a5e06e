package dev.latchkey.file;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a process runs in a container that others may replace: not that of a developer.
 */
final class Containers {

  private static final List<Path> MARKS =
      List.of(Path.of("/.dockerenv"), Path.of("/run/.containerenv"));

  private static final List<String> VARIABLES = List.of("KUBERNETES_SERVICE_HOST", "container");

  /**
   * Set by development containers and GitHub Codespaces. {@code CI} is not one of them: what a
   * build creates is lost with it.
   */
  private static final List<String> DEVELOPMENT =
      List.of("REMOTE_CONTAINERS", "DEVCONTAINER", "CODESPACES");

  private Containers() {}

  static boolean surround(Map<String, String> variables, Predicate<Path> exists) {
    if (DEVELOPMENT.stream().anyMatch(name -> isTrue(variables.get(name)))) {
      return false;
    }
    return MARKS.stream().anyMatch(exists) || VARIABLES.stream().anyMatch(variables::containsKey);
  }

  private static boolean isTrue(@Nullable String value) {
    return value != null && !value.isEmpty() && !value.equalsIgnoreCase("false");
  }
}
