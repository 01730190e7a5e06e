package dev.latchkey.command.internal.build;

import static dev.latchkey.command.internal.build.PomXml.all;
import static dev.latchkey.command.internal.build.PomXml.children;
import static dev.latchkey.command.internal.build.PomXml.text;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * The POM of a project, and its parents as far as they are files of the build or in the local
 * repository.
 *
 * @param poms the project first
 */
record MavenBuild(List<Element> poms) {

  static final String BOOT = "spring-boot-maven-plugin";

  private static final int MAX_DEPTH = 16;

  private static final Pattern BOOT_PROPERTY =
      Pattern.compile("(?i)(?:version[._-])?spring[._-]?boot(?:[._-]?version)?");

  private static final Pattern PROPERTY = Pattern.compile("\\$\\{([^}]+)}");

  static MavenBuild in(Path directory, Function<Path, Optional<Element>> read) {
    List<Element> poms = new ArrayList<>();
    Path file = directory.resolve("pom.xml");
    Optional<Element> next = read.apply(file);
    while (next.isPresent() && poms.size() < MAX_DEPTH) {
      poms.add(next.get());
      Optional<Element> parent = children(next.get(), "parent").findFirst();
      Path relative =
          file.resolveSibling(parent.flatMap(it -> text(it, "relativePath")).orElse(".."));
      file = Files.isDirectory(relative) ? relative.resolve("pom.xml") : relative;
      Optional<String> expected = parent.flatMap(each -> text(each, "artifactId"));
      next =
          expected.isEmpty()
              ? Optional.empty()
              : read.apply(file)
                  .filter(each -> text(each, "artifactId").equals(expected))
                  .or(() -> parent.flatMap(MavenBuild::downloaded).flatMap(read));
    }
    return new MavenBuild(poms);
  }

  /** The elements at a path in the project, and then in its parents. */
  Stream<Element> at(String path) {
    return poms.stream().flatMap(pom -> PomXml.at(pom, path));
  }

  Stream<Element> plugin(String artifact) {
    return at("build/plugins/plugin")
        .filter(each -> text(each, "artifactId").orElse("").equals(artifact));
  }

  /** Returns whether a plugin is declared and not skipped, without a profile or with any one. */
  boolean runs(String artifact) {
    return Stream.concat(poms.stream(), at("profiles/profile"))
        .anyMatch(profile -> withProfile(profile).runsByDefault(artifact));
  }

  /** Returns whether a plugin is declared and not skipped. Its parameter outranks its property. */
  boolean runsByDefault(String artifact) {
    Stream<Element> property =
        artifact.equals(BOOT) ? at("properties/spring-boot.repackage.skip") : Stream.empty();
    return plugin(artifact).findAny().isPresent()
        && Stream.concat(
                plugin(artifact).flatMap(it -> PomXml.at(it, "configuration/skip")), property)
            .limit(1)
            .noneMatch(it -> textOf(it).equals("true"));
  }

  /** A profile overrides its own POM and the parents, but not a child. */
  private MavenBuild withProfile(Element profile) {
    return new MavenBuild(
        poms.stream()
            .flatMap(
                pom ->
                    Stream.of(profile, pom)
                        .filter(it -> it.getOwnerDocument().equals(pom.getOwnerDocument())))
            .toList());
  }

  /** The text of an element, with the values of the properties that are known. */
  String textOf(Element element) {
    return PROPERTY
        .matcher(element.getTextContent().strip())
        .replaceAll(
            it ->
                Matcher.quoteReplacement(
                    resolved(it.group(), MAX_DEPTH)
                        .or(() -> ofModel(it.group(1)))
                        .orElse(it.group())));
  }

  private Optional<String> ofModel(String property) {
    return at(property.replaceFirst("^project\\.", "").replace('.', '/'))
        .map(each -> each.getTextContent().strip())
        .findFirst();
  }

  /** Spring Boot's own parent says all that is needed by its version. */
  private static Optional<Path> downloaded(Element parent) {
    String group = text(parent, "groupId").orElse("");
    String artifact = text(parent, "artifactId").orElse("");
    String version = text(parent, "version").orElse("");
    if (group.equals("org.springframework.boot")
        || !Stream.of(group, artifact, version).allMatch(each -> each.matches("\\w[\\w.+-]*"))) {
      return Optional.empty();
    }
    String repository =
        System.getProperty("maven.repo.local", System.getProperty("user.home") + "/.m2/repository");
    return Optional.of(
        Path.of(
            repository,
            group.replace('.', '/'),
            artifact,
            version,
            "%s-%s.pom".formatted(artifact, version)));
  }

  /**
   * Finds the version of Spring Boot: in a Boot artifact, else in a property for a parent, else
   * from the version of Spring Cloud.
   */
  Optional<String> bootVersion() {
    return versions("org.springframework.boot")
        .findFirst()
        .or(this::bootProperty)
        .or(
            () ->
                versions("org.springframework.cloud")
                    .flatMap(each -> ReleaseTrains.bootVersion(each).stream())
                    .findFirst());
  }

  private Optional<String> bootProperty() {
    return poms.stream()
        .flatMap(pom -> children(pom, "properties"))
        .flatMap(properties -> all(properties.getChildNodes()))
        .filter(each -> BOOT_PROPERTY.matcher(each.getTagName()).matches())
        .flatMap(each -> resolved(each.getTextContent().strip(), MAX_DEPTH).stream())
        .findFirst();
  }

  /**
   * Lists the versions of a group: in imported BOMs, then in parents, then in plugins and
   * dependencies.
   */
  private Stream<String> versions(String group) {
    return Stream.of("dependencyManagement", "parent", "build", "dependencies")
        .flatMap(section -> poms.stream().flatMap(pom -> children(pom, section)))
        .flatMap(
            section -> Stream.concat(Stream.of(section), all(section.getElementsByTagName("*"))))
        .filter(each -> text(each, "groupId").orElse("").equals(group))
        .flatMap(each -> text(each, "version").flatMap(it -> resolved(it, MAX_DEPTH)).stream());
  }

  private Optional<String> resolved(String text, int depth) {
    Matcher property = PROPERTY.matcher(text);
    if (!property.matches()) {
      return Optional.of(text);
    }
    return poms.stream()
        .flatMap(pom -> children(pom, "properties"))
        .flatMap(properties -> text(properties, property.group(1)).stream())
        .findFirst()
        .filter(each -> depth > 0)
        .flatMap(each -> resolved(each, depth - 1));
  }
}
