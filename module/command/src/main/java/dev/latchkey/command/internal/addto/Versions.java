package dev.latchkey.command.internal.addto;

import static dev.latchkey.command.internal.addto.Pom.text;

import dev.latchkey.LatchkeyException;
import eu.maveniverse.domtrip.Element;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives a build the version that is in its folder, unless Latchkey comes from elsewhere. */
final class Versions {

  static final String PROPERTY = "latchkey.version";

  private static final Pattern OF_ADD_TO = Pattern.compile("[\\d.]+-M\\d+-g\\w+");

  private Versions() {}

  static boolean isFolder(Element repository) {
    return text(repository, "url").orElse("").contains(".mvn/latchkey");
  }

  static boolean usesFolder(Reactor build) {
    return build.all().stream()
        .flatMap(pom -> pom.at("repositories/repository"))
        .anyMatch(Versions::isFolder);
  }

  /** Refuses a build that has Latchkey although it does not use the folder. */
  static void requireNone(Reactor build) {
    for (Pom pom : build.all()) {
      pom.elements()
          .filter(each -> isArtifact(each) || isOurProperty(each) || hasOurId(each))
          .findFirst()
          .ifPresent(
              each -> {
                throw new LatchkeyException(
                    "The build gets Latchkey from elsewhere: see " + pom.locationOf(each),
                    "To use the folder .mvn/latchkey instead, remove Latchkey's dependencies, plugin,"
                        + " repositories and version from the build, and run this script again.");
              });
    }
  }

  /** Replaces each version that the folder had earlier, in a build that uses the folder. */
  static void update(Reactor build, String version) {
    Set<String> ofFolder =
        build.all().stream()
            .flatMap(pom -> pom.at("properties/" + PROPERTY))
            .map(Element::textContentTrimmed)
            .collect(Collectors.toSet());
    List<String> references =
        build.all().stream()
            .flatMap(Versions::ofArtifacts)
            .map(Element::textContentTrimmed)
            .toList();
    for (Pom pom : build.all()) {
      Stream<Element> properties =
          pom.elements()
              .filter(
                  each ->
                      isOurProperty(each)
                          || (isIn(each, "properties")
                              && references.contains("${" + each.name() + "}")));
      for (Element each : Stream.concat(properties, ofArtifacts(pom)).toList()) {
        String old = each.textContentTrimmed();
        if (old.equals(version) || old.startsWith("${")) {
          continue;
        }
        boolean wasInFolder = ofFolder.contains(old) || OF_ADD_TO.matcher(old).matches();
        boolean isInProfile = isIn(each, "profiles");
        if (wasInFolder && !isInProfile) {
          pom.setText(each, version);
          pom.describe("replaced version %s with %s".formatted(old, version));
        } else if (wasInFolder || !isInProfile) { // a profile may try another build of Latchkey
          throw new LatchkeyException(
              "%s names version %s of Latchkey, which is not in the folder .mvn/latchkey"
                  .formatted(pom.locationOf(each), old),
              "Remove that version, or write ${%s} instead, and run this script again."
                  .formatted(PROPERTY));
        }
      }
    }
  }

  private static Stream<Element> ofArtifacts(Pom pom) {
    return pom.elements()
        .filter(Versions::isArtifact)
        .flatMap(each -> each.childElements("version"));
  }

  private static boolean isArtifact(Element element) {
    return text(element, "groupId").orElse("").equals("dev.latchkey")
        && !isIn(element, "exclusions");
  }

  private static boolean hasOurId(Element element) {
    return text(element, "id").orElse("").equals("latchkey")
        && (isIn(element, "repositories") || isIn(element, "pluginRepositories"));
  }

  private static boolean isOurProperty(Element element) {
    return element.name().equals(PROPERTY) && isIn(element, "properties");
  }

  private static boolean isIn(Element element, String ancestor) {
    return Stream.iterate(element.parentElement(), Objects::nonNull, Element::parentElement)
        .anyMatch(each -> each.name().equals(ancestor));
  }
}
