package dev.latchkey.command.internal;

import dev.latchkey.store.internal.disk.ProcessKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.cloud.CloudPlatform;

/**
 * The profiles and the platform that decide which files and documents of a configuration are
 * active.
 *
 * @param profiles none for those that the configuration activates itself
 * @param platform null for the one that Spring Boot detects
 */
public record Selection(List<String> profiles, @Nullable CloudPlatform platform) {

  public static final Selection DEFAULT = new Selection(List.of(), null);

  /** The platform with a name in any spelling; empty if there is none. */
  public static Optional<CloudPlatform> platform(String name) {
    return Stream.of(CloudPlatform.values())
        .filter(
            each -> each.name().replace("_", "").equalsIgnoreCase(name.replaceAll("[-_\\s]", "")))
        .findFirst();
  }

  public boolean isForDevelopment() {
    return !profiles.isEmpty() && ProcessKind.DEVELOPER_PROFILES.containsAll(profiles);
  }

  /** The names of the profiles and of the platform. */
  public List<String> names() {
    List<String> names = new ArrayList<>(profiles);
    if (platform != null) {
      names.add(name(platform));
    }
    return names;
  }

  /** Returns a platform's name in {@code spring.config.activate.on-cloud-platform}. */
  static String name(CloudPlatform platform) {
    return platform.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public String toString() {
    String active =
        profiles.isEmpty() || profiles.equals(List.of("default"))
            ? "the default profile"
            : (profiles.size() == 1 ? "the profile " : "the profiles ")
                + String.join(",", profiles);
    return platform == null ? active : active + " on " + name(platform);
  }
}
