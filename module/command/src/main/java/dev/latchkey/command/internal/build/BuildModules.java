package dev.latchkey.command.internal.build;

import static dev.latchkey.command.internal.build.PomXml.all;
import static dev.latchkey.command.internal.build.PomXml.children;
import static dev.latchkey.command.internal.build.PomXml.read;
import static dev.latchkey.command.internal.build.PomXml.text;

import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.ProjectFiles;
import dev.latchkey.command.internal.file.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Finds the modules of a Maven or Gradle build on which an application depends at run time. */
final class BuildModules {

  private final Map<Path, Element> poms = new LinkedHashMap<>();

  private BuildModules() {}

  /** The directories of its direct and transitive dependencies. */
  static List<Path> of(Path application) throws IOException {
    return new BuildModules().dependencies(application);
  }

  /** The same for several applications. Reads each POM once. */
  static Map<Path, List<Path>> ofEach(Set<Path> applications) throws IOException {
    BuildModules build = new BuildModules();
    Map<Path, List<Path>> all = new LinkedHashMap<>();
    for (Path each : applications) {
      all.put(each, build.dependencies(each));
    }
    return all;
  }

  private List<Path> dependencies(Path application) throws IOException {
    upFrom(application).forEach(this::addPom);
    List<Path> found = new ArrayList<>(List.of(application));
    for (int i = 0; i < found.size(); i++) {
      Element pom = poms.get(found.get(i));
      (pom == null ? GradleModules.dependenciesOf(found.get(i)) : ofMaven(pom))
          .filter(each -> !found.contains(each))
          .forEachOrdered(found::add);
    }
    return found.subList(1, found.size());
  }

  /** The main sources and resources of those modules, named relative to the application. */
  static List<TextFile> sources(Path application) throws IOException {
    List<TextFile> files = new ArrayList<>();
    for (Path module : of(application)) {
      Path main = module.resolve("src/main");
      String prefix = application.relativize(main).toString().replace('\\', '/') + "/";
      if (Files.isDirectory(main) && !main.startsWith(application)) {
        ProjectFiles.below(main, path -> false)
            .read(
                name -> FileKind.of(name) != FileKind.OTHER && !FileKind.isExample(name),
                it ->
                    files.add(
                        new TextFile(
                            it.path(), prefix + it.name(), it.text(), it.charset(), it.kind())));
      }
    }
    return files;
  }

  private void addPom(Path path) {
    Path directory = (Files.isRegularFile(path) ? path.resolve("..") : path).normalize();
    Element pom =
        poms.containsKey(directory) ? null : read(directory.resolve("pom.xml")).orElse(null);
    if (pom != null) {
      poms.put(directory, pom);
      Stream.of("module", "subproject", "relativePath")
          .flatMap(name -> all(pom.getElementsByTagName(name)))
          .forEach(each -> addPom(directory.resolve(each.getTextContent().strip())));
    }
  }

  /** A parent counts too, since its dependencies are inherited. */
  private Stream<Path> ofMaven(Element pom) {
    return Stream.concat(
            children(pom, "parent"),
            children(pom, "dependencies").flatMap(each -> children(each, "dependency")))
        .filter(each -> !text(each, "scope").orElse("").equals("test"))
        .flatMap(each -> poms.entrySet().stream().filter(it -> names(each, it.getValue())).limit(1))
        .map(Map.Entry::getKey);
  }

  private static boolean names(Element dependency, Element pom) {
    String wanted = text(dependency, "groupId").orElse("");
    Optional<String> group =
        text(pom, "groupId")
            .or(() -> children(pom, "parent").findFirst().flatMap(it -> text(it, "groupId")));
    return text(dependency, "artifactId").equals(text(pom, "artifactId"))
        && (wanted.contains("${") || wanted.equals(group.orElse("")));
  }

  private static Stream<Path> upFrom(Path directory) {
    Path parent = directory.getParent();
    return Stream.concat(Stream.of(directory), parent == null ? Stream.empty() : upFrom(parent));
  }
}
