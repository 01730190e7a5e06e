package dev.latchkey.store.internal.disk;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

/** Whether the profiles and the platform of an application are those of a developer. */
public final class Development {

  private static final Set<String> PROFILES = Set.of("dev", "development", "local");

  private Development() {}

  /** Whether neither a profile nor a platform indicates a deployment. */
  public static boolean isPossible(Environment environment) {
    return profiles(environment).allMatch(PROFILES::contains) && platform(environment) == null;
  }

  /** The same, but a developer's profile may have others next to it, as in {@code dev,debug}. */
  public static boolean isPossibleWithFurtherProfiles(Environment environment) {
    return isPossible(environment)
        || (profiles(environment).anyMatch(PROFILES::contains) && platform(environment) == null);
  }

  private static Stream<String> profiles(Environment environment) {
    String[] active = environment.getActiveProfiles();
    return active.length > 0
        ? Stream.of(active)
        : Stream.of(environment.getDefaultProfiles()).filter(each -> !each.equals("default"));
  }

  /** Whether a developer's profile is active, and no other. */
  public static boolean isSelected(Environment environment) {
    List<String> active = List.of(environment.getActiveProfiles());
    return !active.isEmpty() && PROFILES.containsAll(active);
  }

  public static @Nullable CloudPlatform platform(Environment environment) {
    CloudPlatform platform = CloudPlatform.getActive(environment);
    return platform == CloudPlatform.NONE ? null : platform;
  }
}
