package dev.latchkey.command.internal.build;

import dev.latchkey.command.internal.file.MainClass;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Reads each POM and each script of a build once, when it is first needed. */
final class BuildFiles {

  private final Memo<Path, Optional<Element>> poms = new Memo<>(PomXml::read);
  private final Memo<Path, String> texts = new Memo<>(GradleBuild::withoutComments);
  private final Memo<Path, MavenBuild> maven = new Memo<>(it -> MavenBuild.in(it, this::pom));
  private final Memo<Path, Optional<GradleModules>> settings =
      new Memo<>(it -> GradleModules.in(it, this));

  final Memo<Path, Boolean> hasMainClass = new Memo<>(MainClass::isIn);
  final Memo<Path, Boolean> cannotStart = new Memo<>(MainClass::isRuledOutIn);

  private final Memo<Element, Map<String, List<Element>>> managed =
      new Memo<>(
          pom ->
              PomXml.at(pom, "dependencyManagement/dependencies/dependency")
                  .collect(
                      Collectors.groupingBy(
                          it ->
                              PomXml.text(it, "artifactId")
                                  .filter(name -> !name.contains("${"))
                                  .orElse(""))));

  /** Returns the root element; empty if the file is missing or cannot be read. */
  Optional<Element> pom(Path file) {
    try {
      return poms.get(file.toRealPath()); // each module has its own way to the parent
    } catch (IOException ex) {
      return Optional.empty();
    }
  }

  /** Returns a file of Gradle without its comments; empty if it is missing or cannot be read. */
  String text(Path file) {
    return texts.get(file);
  }

  MavenBuild maven(Path module) {
    return maven.get(module);
  }

  /** Returns the managed dependencies of a POM with a name, and those whose name has a property. */
  Stream<Element> managed(Element pom, String artifact) {
    return Stream.of(artifact, "")
        .flatMap(it -> managed.get(pom).getOrDefault(it, List.of()).stream());
  }

  GradleBuild gradle(Path module) {
    return GradleBuild.in(module, gradleRoot(module), this::text);
  }

  Path gradleRoot(Path module) {
    return gradleAround(module).map(GradleModules::root).orElse(module);
  }

  /** A generated module often keeps its own settings, which the build that includes it ignores. */
  Optional<GradleModules> gradleAround(Path module) {
    return Stream.iterate(module, Objects::nonNull, Path::getParent)
        .flatMap(root -> settings.get(root).stream())
        .reduce((inner, outer) -> outer.includes(inner) ? outer : inner);
  }

  /** Returns the text that configures a module of Gradle, also one without settings. */
  String configurationOf(Path module) {
    return gradleAround(module)
        .orElseGet(() -> new GradleModules(module, "", this))
        .configurationOf(module);
  }
}
