package dev.latchkey.command.internal.build;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Finds the files that the {@code <resources>} of a POM leave out of the jar. */
record MavenResources(List<Element> poms) {

  /** Returns the step that packages the missing resources; empty if none is known to be missing. */
  Optional<String> howToPackage(List<String> resources) {
    // the nearest list replaces the lists of its parents
    return poms.stream()
        .filter(pom -> declaredIn(pom).findAny().isPresent())
        .findFirst()
        .flatMap(pom -> howToPackage(resources, pom));
  }

  private Optional<String> howToPackage(List<String> resources, Element pom) {
    List<ResourceSet> sets =
        Stream.concat(Stream.of(pom), poms.stream().flatMap(it -> listed(it, "profile")))
            .flatMap(MavenResources::declaredIn)
            .filter(
                it ->
                    PomXml.text(it, "directory")
                        .orElse("")
                        .matches(".*main[/\\\\]resources[/\\\\]?|\\$\\{[^}]*}"))
            .map(it -> new ResourceSet(patterns(it, "include"), patterns(it, "exclude")))
            .toList();
    List<String> missing =
        resources.stream()
            .filter(name -> sets.stream().noneMatch(it -> it.contains(name)))
            .toList();
    if (missing.isEmpty() || sets.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        """
        Maven does not package %s, which the application needs. Add to <resources> in %s:

            <resource>
              <directory>src/main/resources</directory>
              <includes>
        %s
              </includes>
            </resource>"""
            .formatted(
                String.join(", ", missing),
                pom.equals(poms.get(0))
                    ? "pom.xml"
                    : "the parent POM " + PomXml.text(pom, "artifactId").orElse(""),
                missing.stream()
                    .map("        <include>%s</include>"::formatted)
                    .collect(Collectors.joining("\n"))));
  }

  private static Stream<Element> declaredIn(Element pomOrProfile) {
    return PomXml.children(pomOrProfile, "build").flatMap(it -> listed(it, "resource"));
  }

  private static List<String> patterns(Element resource, String name) {
    return listed(resource, name).map(it -> it.getTextContent().strip()).toList();
  }

  private static Stream<Element> listed(Element parent, String name) {
    return PomXml.children(parent, name + "s").flatMap(it -> PomXml.children(it, name));
  }
}
