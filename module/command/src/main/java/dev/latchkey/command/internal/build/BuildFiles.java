package dev.latchkey.command.internal.build;

import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.command.internal.file.MainClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Reads each POM and each script of a build once, when it is first needed. */
final class BuildFiles {

  private final Map<Path, FileLimit.Exceeded> refused = new HashMap<>();

  private final Memo<Path, Optional<Element>> poms = limited(PomXml::read, Optional.empty());
  private final Memo<Path, String> texts = limited(GradleBuild::withoutComments, "");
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

  /** A file beyond a limit counts as unreadable, since it may belong to an unrelated module. */
  private <T> Memo<Path, T> limited(Function<Path, T> read, T unreadable) {
    return new Memo<>(
        file -> {
          try {
            return read.apply(file);
          } catch (FileLimit.Exceeded ex) {
            refused.put(real(file), ex);
            return unreadable;
          }
        });
  }

  private static Path real(Path file) {
    try {
      return file.toRealPath(); // each module has its own way to the parent
    } catch (IOException ex) {
      return file;
    }
  }

  /** Returns the limit that a file has exceeded when it was read. */
  Optional<FileLimit.Exceeded> refusal(Path file) {
    return refused.isEmpty() ? Optional.empty() : Optional.ofNullable(refused.get(real(file)));
  }

  /** Fails if a file that configures a module, such as a parent POM, is beyond a limit. */
  void requireWithinLimits(Path module) {
    if (Files.exists(module.resolve("pom.xml"))) {
      MavenBuild.in(module, file -> required(file, this::pom));
    } else {
      GradleBuild.files(module, gradleRoot(module)).forEach(file -> required(file, this::text));
    }
  }

  private <T> T required(Path file, Function<Path, T> read) {
    T content = read.apply(file);
    refusal(file)
        .ifPresent(
            ex -> {
              throw ex;
            });
    return content;
  }

  /** Returns the root element; empty if the file is missing or cannot be read. */
  Optional<Element> pom(Path file) {
    return poms.get(real(file));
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
