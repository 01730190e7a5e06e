package dev.latchkey.command.internal.build;

import dev.latchkey.check.internal.LibraryVersion;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.sealed.internal.SealedSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the files of Maven or Gradle say about the project in a directory. */
public final class Build {

  private static final Pattern JAR = Pattern.compile("[/\\\\]spring-boot-(\\d[\\w.-]*)\\.jar");

  public static final String RESOURCES = "src/main/resources/";

  private static final String JIB = "jib-maven-plugin";

  private static final Pattern BOOT_JAR =
      Pattern.compile("(?i)bootJar[^;{}\\n]*?(?:\\{[^{}]*?)?enabled[\\s=(]*(true|false)");

  /** The properties with which {@code init} names the files that it creates. */
  private static final List<String> LOCATIONS =
      List.of(
          SealedSettings.FILE,
          "latchkey.backup.public-key",
          "spring.ssl.bundle.pem.vault.truststore.certificate");

  private final Path directory;
  private final BuildFiles files;
  private final BuildModules graph;

  private Build(Path directory, BuildFiles files, BuildModules graph) {
    this.directory = directory;
    this.files = files;
    this.graph = graph;
  }

  /** Creates a model of the build around a directory. A command needs only one. */
  public static Build in(Path directory) {
    BuildFiles files = new BuildFiles();
    return new Build(directory.toAbsolutePath().normalize(), files, new BuildModules(files));
  }

  /** Returns another module in the same model, which reads no file again. */
  public Build of(Path module) {
    return new Build(module, files, graph);
  }

  public Path directory() {
    return directory;
  }

  BuildFiles files() {
    return files;
  }

  /** The project's own POM or script. */
  public Optional<BuildFile> file() throws IOException {
    return BuildFile.in(directory, files);
  }

  /** The directories of all modules of the whole build, with this one and the parents. */
  public List<Path> allModules() {
    return graph.around(directory);
  }

  /** Returns whether the project's sources have a class with {@code @SpringBootApplication}. */
  public boolean hasMainClass() {
    return files.hasMainClass.get(directory);
  }

  /**
   * Returns whether the project could be an application. A library can be only for other builds.
   */
  public boolean mayStart() {
    return !isPlainJar() || !files.cannotStart.get(directory);
  }

  /** The directory that contains the whole build. */
  public Path root() {
    List<Path> all = Stream.concat(allModules().stream(), modules().stream()).toList();
    return Stream.iterate(directory, Objects::nonNull, Path::getParent)
        .filter(root -> all.stream().allMatch(each -> each.startsWith(root)))
        .findFirst()
        .orElse(directory);
  }

  /** The directories of the other modules on the project's runtime class path. */
  public List<Path> runtimeModules() {
    return runtime().certain();
  }

  /** Fails if a build file of the project or of one of its libraries is too large to be read. */
  public void requireWithinLimits() {
    files.requireWithinLimits(directory);
    runtime().possible().forEach(files::requireWithinLimits);
  }

  public RuntimeModules runtime() {
    return graph.atRunTime(directory);
  }

  /** Whether the project's jar has a file of its resources, as far as the build files show. */
  public boolean packages(String resource) {
    MavenBuild maven = files.maven(directory);
    Stream<String> excluded =
        maven.poms().isEmpty()
            ? GradleBuild.statements(files.configurationOf(directory), "jar|processResources")
                .stream()
                .filter(each -> !each.matches("(?s).*\\b(?:from|if)\\b.*"))
                .flatMap(each -> GradleBuild.statements(each, "exclude").stream())
                .flatMap(GradleBuild::literals)
            : maven
                .plugin("maven-jar-plugin")
                .flatMap(each -> PomXml.at(each, "configuration/excludes/exclude"))
                .map(maven::textOf);
    return new ResourceSet(List.of(), excluded.toList()).contains(resource)
        && new MavenResources(maven.poms()).howToPackage(List.of(resource)).isEmpty();
  }

  /** Returns whether any profile of the build packages the project as an application. */
  public boolean isPackaged() {
    MavenBuild maven = files.maven(directory);
    // a parent declares Jib for its libraries too
    boolean hasJib =
        maven.poms().stream().limit(1).anyMatch(it -> new MavenBuild(List.of(it)).runs(JIB));
    return !isPlainJar() || maven.runs(MavenBuild.BOOT) || (hasJib && maven.runs(JIB));
  }

  /** Whether the build files show that the project gets no executable jar from Spring Boot. */
  public boolean isPlainJar() {
    MavenBuild maven = files.maven(directory);
    if (maven.poms().isEmpty()) {
      return BOOT_JAR
          .matcher(files.configurationOf(directory))
          .results()
          .map(it -> it.group(1))
          .distinct()
          .toList()
          .equals(List.of("false"));
    }
    return !maven.runsByDefault(MavenBuild.BOOT);
  }

  /** Returns whether Maven packages the project for a servlet container. */
  public boolean isWar() {
    MavenBuild maven = files.maven(directory);
    return maven.poms().stream()
        .limit(1) // a module does not inherit its packaging
        .flatMap(it -> PomXml.at(it, "packaging"))
        .anyMatch(it -> maven.textOf(it).equals("war"));
  }

  /** The runtime modules, the parents, and the modules that the project needs only to compile. */
  public List<Path> modules() {
    return graph.of(directory);
  }

  /** Returns the modules that are among the {@link #modules()} of any of some modules. */
  public Set<Path> usedBy(List<Path> users) {
    return graph.usedBy(users);
  }

  /** The main sources and resources of the modules, named relative to the project. */
  public List<TextFile> sourcesOfModules() throws IOException {
    return graph.sources(directory);
  }

  /**
   * Returns the project's version of Spring Boot; empty if the project does not name it, for
   * example because a parent from a repository does.
   *
   * @param classPath what the build resolved, which takes precedence
   */
  public Optional<LibraryVersion> bootVersion(String classPath) {
    return JAR.matcher(classPath)
        .results()
        .map(each -> each.group(1))
        .findFirst()
        .or(() -> files.maven(directory).bootVersion())
        .or(() -> files.gradle(directory).bootVersion())
        .filter(each -> each.matches("\\d+\\.[\\w.+-]+"))
        .map(LibraryVersion::new);
  }

  /** Whether the application has an artifact, if only through a parent or a module. */
  public boolean has(String artifact) throws IOException {
    return dependencies().anyMatch(it -> it.scope() == Dependency.Scope.MAIN && it.is(artifact));
  }

  /** Returns whether the POM or a parent, also one in the local repository, has an artifact. */
  public boolean hasInPoms(String artifact) {
    return files.maven(directory).poms().stream()
        .flatMap(Dependency::inPom)
        .anyMatch(it -> it.is(artifact));
  }

  /** Whether the name of any dependency has a word, such as {@code flyway}. */
  public boolean hasInAnyScope(String word) throws IOException {
    Pattern pattern = Pattern.compile("\\b" + Pattern.quote(word) + "\\b");
    return dependencies().map(Dependency::text).anyMatch(pattern.asPredicate());
  }

  public ExpandedFiles expandedFiles() {
    return new ExpandedFiles(directory, GradleExpand.in(files.configurationOf(directory)));
  }

  /**
   * Returns the lines that the build needs to package Latchkey's files; empty if it needs none.
   *
   * @param properties gives the value of a property, or an empty text
   * @param created the files that the command creates, which are needed too
   */
  public Optional<String> howToPackage(UnaryOperator<String> properties, List<Path> created) {
    Path resources = directory.resolve(RESOURCES);
    Stream<Path> named =
        LOCATIONS.stream()
            .map(properties)
            .filter(each -> each.matches("classpath:[\\w ./-]*\\w"))
            .map(each -> resources.resolve(each.replaceFirst("classpath:/*", "")))
            .filter(Files::exists);
    return new MavenResources(files.maven(directory).poms())
        .howToPackage(
            Stream.concat(named, created.stream())
                .filter(each -> each.startsWith(resources))
                .map(each -> resources.relativize(each).toString().replace('\\', '/'))
                .distinct()
                .sorted()
                .toList());
  }

  private Stream<Dependency> dependencies() throws IOException {
    return Stream.concat(Stream.of(directory), modules().stream())
        .flatMap(
            each ->
                Stream.concat(
                    Dependency.inScript(files.gradle(each).text()),
                    files.maven(each).poms().stream().flatMap(Dependency::inPom)));
  }
}
