package dev.latchkey.command.internal.build;

import dev.latchkey.command.internal.file.Directories;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the dependencies between the projects of a Gradle build from its scripts.
 *
 * @param settings the text of the settings script
 */
record GradleModules(Path root, String settings) {

  private static final Pattern DEPENDENCY =
      Pattern.compile(
          "\\b(?:project\\s*\\(\\s*(?:path\\s*[:=]\\s*)?[\"']:?|projects\\.)([\\w.:-]+)");

  private static final String PROJECT = "project\\s*\\(\\s*[\"']:?([\\w.:-]+)[\"']\\s*\\)";

  /** The arguments of {@code configure}, if they name the projects. */
  private static final String LIST =
      "\\s*\\((?:[\\s\\[\\],]|listOf\\(|(?:sub|all)projects|" + PROJECT + ")++\\)+";

  /** With such a block, a script configures other projects. */
  private static final Pattern BLOCK =
      Pattern.compile(
          "(?m)^[ \\t]*(?:" + PROJECT + "|(?:sub|all)projects|configure" + LIST + ")\\s*\\{");

  private static final Pattern DIRECTORY =
      Pattern.compile(
          PROJECT + "\\.projectDir\\s*=[^\"'\\n]*[\"'](?:\\$[\\w.{}]+/)?([\\w. /-]++)(?!\\$)");

  private static final Pattern TEST = Pattern.compile("(?m)^ *+\\w*[tT]est[^{}\\n]*");

  private static final Pattern APPLIED =
      Pattern.compile(
          "\\b(?:id|apply)\\b[^\"'\\n]{0,40}[\"'](?:\\$[\\w.{}]+/)?([\\w.][\\w./-]*?)(?:\\.gradle(?:\\.kts)?)?[\"']");

  private static final List<String> SCRIPTS =
      List.of(
          "",
          "buildSrc/src/main/groovy",
          "buildSrc/src/main/kotlin",
          "build-logic/src/main/groovy",
          "build-logic/src/main/kotlin");

  /** The directories of a module's direct dependencies. */
  static Stream<Path> dependenciesOf(Path module) {
    return around(module).stream()
        .flatMap(
            build ->
                DEPENDENCY
                    .matcher(build.scriptsFor(module))
                    .results()
                    .map(each -> build.directory(each.group(1))));
  }

  /**
   * The text that configures a module, with the scripts and the build's own plugins that it names.
   */
  static String configurationOf(Path module) {
    GradleModules build = around(module).orElse(new GradleModules(module, ""));
    String own = build.scriptsFor(module);
    return own
        + APPLIED
            .matcher(own)
            .results()
            .map(each -> each.group(1))
            .flatMap(
                name ->
                    Stream.concat(Stream.of(module), SCRIPTS.stream().map(build.root::resolve))
                        .distinct()
                        .flatMap(each -> script(each, name).stream()))
            .collect(Collectors.joining("\n", "\n", ""));
  }

  /** A generated module often keeps its own settings, which the build that includes it ignores. */
  static Optional<GradleModules> around(Path module) {
    return Stream.iterate(module, Objects::nonNull, Path::getParent)
        .flatMap(root -> script(root, "settings").map(it -> new GradleModules(root, it)).stream())
        .reduce((inner, outer) -> outer.includes(inner) ? outer : inner);
  }

  private boolean includes(GradleModules inner) {
    return GradleBuild.statements(inner.settings, "include").isEmpty()
        && GradleBuild.statements(settings, "include").stream()
            .flatMap(GradleBuild::literals)
            .anyMatch(it -> it.matches("[\\w.:/-]+") && defaultDirectory(it).equals(inner.root));
  }

  /** The root and the included projects. Unless the settings list all, each one with a script. */
  List<Path> all() {
    List<String> includes = GradleBuild.statements(settings, "include");
    boolean isComplete =
        includes.stream().allMatch(it -> it.matches("(?:[\\s(),]|[\"'][\\w.:/-]+[\"'])*+"))
            && GradleBuild.statements(settings, "apply").stream()
                .allMatch(it -> new GradleBuild(it).appliesLatchkey());
    Stream<Path> included =
        isComplete
            ? includes.stream().flatMap(GradleBuild::literals).map(this::directory)
            : withScript();
    return Stream.concat(Stream.of(root), included).filter(Files::isDirectory).distinct().toList();
  }

  /** The blocks of the root's script that configure a computed list of projects. */
  List<String> computedBlocks() {
    return GradleBuild.statements(scriptsFor(root), "configure");
  }

  private Stream<Path> withScript() {
    return Directories.forModules(root)
        .filter(each -> buildScript(each).isPresent() && !each.endsWith("buildSrc"))
        .filter(each -> around(each).equals(Optional.of(this)))
        .sorted();
  }

  /** The module's own script, and the parts for the module in the scripts above it. */
  private String scriptsFor(Path module) {
    return Stream.iterate(module, it -> it != null && it.startsWith(root), Path::getParent)
        .map(it -> partsFor(module, it, buildScript(it).orElse(""), it.equals(module)))
        .collect(Collectors.joining("\n"));
  }

  private static Optional<String> buildScript(Path module) {
    return script(module, "build").or(() -> script(module, module.toFile().getName()));
  }

  /**
   * @param applies whether the text outside of further blocks configures the module
   */
  private String partsFor(Path module, Path owner, String script, boolean applies) {
    StringBuilder parts = new StringBuilder();
    Matcher block = BLOCK.matcher(script);
    int end = 0;
    while (block.find(end)) {
      parts.append(applies ? script.substring(end, block.start()) : "");
      end = block.end();
      for (int depth = 1; depth > 0 && end < script.length(); end++) {
        depth += script.charAt(end) == '{' ? 1 : script.charAt(end) == '}' ? -1 : 0;
      }
      boolean isForModule =
          block.group().contains("allprojects")
              || (block.group().contains("subprojects") && !module.equals(owner))
              || GradleBuild.literals(block.group())
                  .anyMatch(it -> directory(it.replaceFirst("^:", "")).equals(module));
      parts.append(partsFor(module, owner, script.substring(block.end(), end), isForModule));
    }
    return parts + (applies ? script.substring(end) : "");
  }

  Path directory(String project) {
    Path usual = defaultDirectory(project);
    return DIRECTORY
        .matcher(settings)
        .results()
        .filter(each -> letters(each.group(1)).equalsIgnoreCase(letters(project)))
        .map(each -> root.resolve(each.group(2)).normalize())
        .filter(Files::isDirectory)
        .findFirst()
        .orElseGet(() -> Files.isDirectory(usual) ? usual : moved(project).orElse(usual));
  }

  /** Settings that compute the directory of a project usually keep its name. */
  private Optional<Path> moved(String project) {
    String name = letters(project.replaceFirst(".*:", ""));
    List<Path> found =
        withScript().filter(it -> letters(it.toFile().getName()).equalsIgnoreCase(name)).toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  private static String letters(String project) {
    return project.replaceAll("[-_.:]", "");
  }

  /** Resolves {@code libs:shop-domain}, and the accessor {@code libs.shopDomain}. */
  private Path defaultDirectory(String project) {
    Path directory = root;
    for (String name : project.split("[:.]", -1)) {
      directory =
          Stream.of(Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0]))
              .filter(each -> each.getName().replaceAll("[-_]", "").equalsIgnoreCase(name))
              .map(File::toPath)
              .findFirst()
              .orElse(directory.resolve(name));
    }
    return directory;
  }

  private static Optional<String> script(Path directory, String name) {
    Path groovy = directory.resolve(name + ".gradle");
    Path file = Files.isRegularFile(groovy) ? groovy : directory.resolve(name + ".gradle.kts");
    return Files.isRegularFile(file)
        ? Optional.of(TEST.matcher(GradleBuild.withoutComments(file)).replaceAll(""))
        : Optional.empty();
  }
}
