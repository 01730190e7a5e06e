package dev.latchkey.command.internal.build;

import static dev.latchkey.command.internal.build.PomXml.at;
import static java.util.stream.Collectors.toSet;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * Reads which modules a POM and its parents put on the runtime class path.
 *
 * @param modules finds the directory of a module by its group and artifact
 */
record MavenDependencies(
    MavenBuild build, BuildFiles files, BiFunction<String, String, Optional<Path>> modules) {

  private static final String DECLARED = "dependencies/dependency";

  private static final String PROFILES = "profiles/profile";

  private static final String DEFAULT = "activation/activeByDefault";

  /**
   * @param isApplication false for a library, whose optional dependencies are not passed on
   */
  List<ModuleDependency> list(boolean isApplication) {
    // Boot's plugin leaves optional dependencies out of its jar, but includes provided ones
    List<Element> boot = build.plugin("spring-boot-maven-plugin").toList();
    boolean hasOptional =
        boot.isEmpty() || boot.stream().anyMatch(it -> isTrue(it, "configuration/includeOptional"));
    List<Element> always = Stream.concat(build.at(DECLARED), ofDefaultProfiles()).toList();
    List<ModuleDependency> found = new ArrayList<>();
    Set<String> seen = new HashSet<>();
    for (Element each :
        Stream.concat(always.stream(), build.at(PROFILES + "/" + DECLARED)).toList()) {
      String name = text(each, "artifactId");
      Optional<Path> module = module(each);
      if (module.isEmpty() || !seen.add(name)) {
        continue;
      }
      String scope = scope(each);
      boolean isOptional = isTrue(each, "optional");
      boolean isRuntime = scope.matches("compile|runtime") && (isApplication || !isOptional);
      if (isRuntime || (scope.equals("provided") && isApplication && !boot.isEmpty())) {
        found.add(
            new ModuleDependency(
                module.get(),
                name,
                managed(each, "exclusions/exclusion/artifactId").collect(toSet()),
                isRuntime && always.contains(each) && (hasOptional || !isOptional)));
      }
    }
    return found;
  }

  /** Another profile replaces the default ones, so only the modules that it shares are certain. */
  private Stream<Element> ofDefaultProfiles() {
    List<Set<Path>> alternatives =
        build
            .at(PROFILES)
            .filter(it -> !isTrue(it, DEFAULT))
            .map(
                profile ->
                    at(profile, DECLARED)
                        .flatMap(
                            it -> module(it).filter(path -> !scope(it).equals("test")).stream())
                        .collect(toSet()))
            .filter(it -> !it.isEmpty())
            .toList();
    return build
        .at(PROFILES)
        .filter(it -> isTrue(it, DEFAULT))
        .flatMap(it -> at(it, DECLARED))
        .filter(
            it ->
                alternatives.stream()
                    .allMatch(other -> module(it).filter(other::contains).isPresent()));
  }

  /** Returns the module whose main jar a dependency names. */
  private Optional<Path> module(Element dependency) {
    return modules
        .apply(text(dependency, "groupId"), text(dependency, "artifactId"))
        .filter(it -> !isForTests(dependency));
  }

  private String scope(Element dependency) {
    return managed(dependency, "scope").findFirst().orElse("compile");
  }

  /** The texts in a dependency, and then in its entries in {@code dependencyManagement}. */
  private Stream<String> managed(Element dependency, String path) {
    String name = text(dependency, "artifactId");
    return Stream.concat(
            Stream.of(dependency), build.poms().stream().flatMap(it -> files.managed(it, name)))
        .filter(it -> text(it, "artifactId").equals(name))
        .filter(it -> !isForTests(it))
        .flatMap(it -> at(it, path))
        .map(build::textOf);
  }

  private boolean isForTests(Element dependency) {
    return text(dependency, "type").equals("test-jar")
        || text(dependency, "classifier").equals("tests");
  }

  private boolean isTrue(Element parent, String path) {
    return text(parent, path).equals("true");
  }

  private String text(Element parent, String path) {
    return at(parent, path).map(build::textOf).findFirst().orElse("");
  }
}
