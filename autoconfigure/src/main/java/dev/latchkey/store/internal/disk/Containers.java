package dev.latchkey.store.internal.disk;

import static java.util.Comparator.naturalOrder;
import static java.util.Map.entry;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Detects whether a process runs in a container that others may replace: not that of a developer.
 */
public final class Containers {

  private static final List<Path> MARKS =
      List.of(Path.of("/.dockerenv"), Path.of("/run/.containerenv"));

  private static final List<String> VARIABLES = List.of("KUBERNETES_SERVICE_HOST", "container");

  /**
   * Set by development containers and GitHub Codespaces. {@code CI} is not one of them: what a
   * build creates is lost with it.
   */
  private static final List<String> DEVELOPMENT =
      List.of("REMOTE_CONTAINERS", "DEVCONTAINER", "CODESPACES");

  /** The platforms that Spring Boot does not detect, by their variables. */
  private static final Map<String, String> HOSTED =
      Map.ofEntries(
          entry("K_SERVICE", "Cloud Run"),
          entry("CLOUD_RUN_JOB", "Cloud Run"),
          entry("CLOUD_RUN_WORKER_POOL", "Cloud Run"),
          entry("GAE_INSTANCE", "App Engine"),
          entry("AWS_LAMBDA_FUNCTION_NAME", "AWS Lambda"),
          entry("CONTAINER_APP_NAME", "Azure Container Apps"),
          entry("CONTAINER_APP_JOB_EXECUTION_NAME", "Azure Container Apps"),
          entry("FLY_MACHINE_ID", "Fly.io"),
          entry("RENDER_INSTANCE_ID", "Render"),
          entry("RAILWAY_REPLICA_ID", "Railway"),
          entry("KOYEB_INSTANCE_ID", "Koyeb"),
          entry("CC_DEPLOYMENT_ID", "Clever Cloud"));

  private Containers() {}

  public static boolean surround(Map<String, String> variables, Predicate<Path> exists) {
    if (isForDevelopment(variables)) {
      return false;
    }
    return MARKS.stream().anyMatch(exists) || VARIABLES.stream().anyMatch(variables::containsKey);
  }

  /** Also accepts weaker evidence than {@link #surround}, which is enough for a warning. */
  static boolean discardDisk(Map<String, String> variables, Predicate<Path> exists, Mounts mounts) {
    return surround(variables, exists)
        || (!isForDevelopment(variables) && (mounts.rootIsImage() || isHosted(variables)));
  }

  /** Whether this is a platform that Spring Boot does not detect. */
  public static boolean isHosted(Map<String, String> variables) {
    return hostedOn(variables) != null;
  }

  /** Returns the name of such a platform. */
  static @Nullable String hostedOn(Map<String, String> variables) {
    return variables.keySet().stream()
        .filter(HOSTED::containsKey)
        .map(HOSTED::get)
        .min(naturalOrder())
        .orElse(null);
  }

  /** Whether this is a task of Amazon ECS on Fargate, as opposed to one on an EC2 instance. */
  static boolean isFargate(Map<String, String> variables) {
    return "AWS_ECS_FARGATE".equals(variables.get("AWS_EXECUTION_ENV"));
  }

  private static boolean isForDevelopment(Map<String, String> variables) {
    return DEVELOPMENT.stream().anyMatch(name -> isTrue(variables.get(name)));
  }

  private static boolean isTrue(@Nullable String value) {
    return value != null && !value.isEmpty() && !value.equalsIgnoreCase("false");
  }
}
