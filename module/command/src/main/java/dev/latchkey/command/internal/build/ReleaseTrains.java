package dev.latchkey.command.internal.build;

import java.util.Map;
import java.util.Optional;

/** Relates the release trains of Spring Cloud to the versions of Spring Boot that they support. */
final class ReleaseTrains {

  /** The last version of Spring Boot for each train that precedes Spring Boot 4. */
  private static final Map<String, String> BOOT =
      Map.ofEntries(
          Map.entry("Angel", "1.2.x"),
          Map.entry("Brixton", "1.4.x"),
          Map.entry("Camden", "1.5.x"),
          Map.entry("Dalston", "1.5.x"),
          Map.entry("Edgware", "1.5.x"),
          Map.entry("Finchley", "2.0.x"),
          Map.entry("Greenwich", "2.1.x"),
          Map.entry("Hoxton", "2.3.x"),
          Map.entry("2020", "2.5.x"),
          Map.entry("2021", "2.7.x"),
          Map.entry("2022", "3.1.x"),
          Map.entry("2023", "3.3.x"),
          Map.entry("2024", "3.4.x"),
          Map.entry("2025.0", "3.5.x"));

  private ReleaseTrains() {}

  /**
   * Returns the version of Spring Boot for a release train; empty if the train is not known to be
   * too old.
   */
  static Optional<String> bootVersion(String train) {
    return BOOT.entrySet().stream()
        .filter(each -> train.startsWith(each.getKey() + "."))
        .map(Map.Entry::getValue)
        .findFirst();
  }
}
