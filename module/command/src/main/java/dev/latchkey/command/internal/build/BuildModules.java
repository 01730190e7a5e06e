package dev.latchkey.command.internal.build;

import static dev.latchkey.command.internal.build.PomXml.all;
import static dev.latchkey.command.internal.build.PomXml.children;
import static dev.latchkey.command.internal.build.PomXml.read;
import static dev.latchkey.command.internal.build.PomXml.text;

import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.ProjectFiles;
import dev.latchkey.command.internal.file.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/** Finds the modules of a Maven or Gradle build, and those on which an application depends. */
final class BuildModules {

  private final Map<Path, Element> poms = new LinkedHashMap<>();

  private final Set<String> warnings = new LinkedHashSet<>();

  private final Map<Path, List<ModuleDependency>> ofLibraries = new HashMap<>();

  private BuildModules() {}

  /** The modules of the largest build that contains a module. */
  static List<Path> around(Path module) {
    BuildModules build = new BuildModules();
    upFrom(module).forEach(build::addPom);
    return Stream.concat(
            build.poms.keySet().stream().map(build::aggregatedBy),
            GradleModules.around(module).map(GradleModules::all).stream())
        .filter(each -> each.contains(module))
        .max(Comparator.comparing(List::size))
        .orElse(List.of(module));
  }

  private List<Path> aggregatedBy(Path top) {
    List<Path> found = new ArrayList<>(List.of(top));
    for (int i = 0; i < found.size(); i++) {
      named(found.get(i), "module", "subproject")
          .filter(each -> Files.isDirectory(each) && !found.contains(each))
          .forEachOrdered(found::add);
    }
    return found;
  }

  static RuntimeModules atRunTime(Path application) {
    BuildModules build = new BuildModules();
    upFrom(application).forEach(build::addPom);
    return new RuntimeModules(
        build.reached(application, ModuleDependency::isCertain),
        build.reached(application, each -> true),
        List.copyOf(build.warnings));
  }

  /** An exclusion applies only on the way through the dependency that declares it. */
  private List<Path> reached(Path application, Predicate<ModuleDependency> counts) {
    record Way(Path module, Set<String> excluded) {}
    List<Way> ways = new ArrayList<>(List.of(new Way(application, Set.of())));
    for (int i = 0; i < ways.size(); i++) {
      Way way = ways.get(i);
      for (ModuleDependency each :
          i == 0
              ? declaredBy(application, true)
              : ofLibraries.computeIfAbsent(way.module(), it -> declaredBy(it, false))) {
        Set<String> excluded = new HashSet<>(way.excluded());
        if (counts.test(each) && !excluded.contains("*") && !excluded.contains(each.name())) {
          excluded.addAll(each.exclusions());
          if (ways.stream()
              .noneMatch(
                  it -> it.module().equals(each.module()) && excluded.containsAll(it.excluded()))) {
            ways.add(new Way(each.module(), excluded));
          }
        }
      }
    }
    return ways.stream().map(Way::module).distinct().skip(1).toList();
  }

  private List<ModuleDependency> declaredBy(Path module, boolean isApplication) {
    GradleBuild.unreadable(module)
        .map(
            it ->
                it
                    + " cannot be read, so the command may miss modules and their configuration. Check its permissions.")
        .forEach(warnings::add);
    return poms.containsKey(module)
        ? new MavenDependencies(MavenBuild.in(module), this::find).list(isApplication)
        : GradleModules.around(module)
            .map(build -> new GradleDependencies(build, warnings::add).of(module))
            .orElse(List.of());
  }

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
    found.addAll(reached(application, each -> true));
    return found.stream().distinct().skip(1).toList();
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

  private void addPom(Path directory) {
    Path file = directory.resolve("pom.xml");
    if (poms.containsKey(directory) || !Files.isRegularFile(file)) {
      return;
    }
    read(file)
        .ifPresentOrElse(
            pom -> poms.put(directory, pom),
            () ->
                warnings.add(
                    "%s cannot be read as XML, so the command may miss modules and their configuration. To find the cause, run `mvn validate`."
                        .formatted(file)));
    named(directory, "module", "subproject", "relativePath").forEach(this::addPom);
  }

  /**
   * The directories that some elements of a POM name. Plugins use the same tags for other texts.
   */
  private Stream<Path> named(Path directory, String... tags) {
    return Stream.ofNullable(poms.get(directory))
        .flatMap(pom -> Stream.of(tags).flatMap(tag -> all(pom.getElementsByTagName(tag))))
        .map(each -> new File(directory.toFile(), each.getTextContent().strip()))
        .filter(File::exists)
        .map(each -> each.toPath().resolve(each.isFile() ? ".." : "").normalize());
  }

  /** A parent counts too, since its dependencies are inherited. */
  private Stream<Path> ofMaven(Element pom) {
    return Stream.concat(
            children(pom, "parent"),
            children(pom, "dependencies").flatMap(each -> children(each, "dependency")))
        .filter(each -> !text(each, "scope").orElse("").equals("test"))
        .flatMap(
            it -> find(text(it, "groupId").orElse(""), text(it, "artifactId").orElse("")).stream());
  }

  private Optional<Path> find(String group, String artifact) {
    return poms.entrySet().stream()
        .filter(each -> !artifact.isEmpty())
        .filter(
            each ->
                hasGroup(group, each.getValue())
                    && artifactOf(each.getKey(), each.getValue()).equals(artifact))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static String artifactOf(Path module, Element pom) {
    String name = text(pom, "artifactId").orElse("");
    return name.contains("${")
        ? children(pom, "artifactId").map(MavenBuild.in(module)::textOf).findFirst().orElse(name)
        : name;
  }

  private static boolean hasGroup(String wanted, Element pom) {
    Optional<String> group =
        text(pom, "groupId")
            .or(() -> children(pom, "parent").findFirst().flatMap(it -> text(it, "groupId")));
    return (wanted + group.orElse("")).contains("${") || wanted.equals(group.orElse(""));
  }

  private static Stream<Path> upFrom(Path directory) {
    Path parent = directory.getParent();
    return Stream.concat(Stream.of(directory), parent == null ? Stream.empty() : upFrom(parent));
  }
}
