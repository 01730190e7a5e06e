package dev.latchkey.command.internal.build;

import static java.util.stream.Collectors.toSet;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads which projects the scripts of a Gradle module put on its runtime class path. */
record GradleDependencies(GradleModules build, Consumer<String> warnings) {

  private static final String RUNTIME = "implementation|api|runtimeOnly|compile|runtime";

  /**
   * Has no group if the script computes the name. A platform or a project's task is not a library.
   */
  private static final Pattern PROJECT =
      Pattern.compile(
          "(?<!latform\\()\\b(?:projects\\.([\\w.]+)|project\\s*\\((?![^()]*\\)\\.)\\s*"
              + "(?:(?:path\\s*[:=]\\s*)?[\"']:?([\\w.:-]*)[\"']\\s*[,)])?)");

  private static final Pattern EXCLUSION =
      Pattern.compile("\\bmodule\\s*[:=]\\s*[\"']([\\w.-]+)|(?i:transitive)\\s*[=(]?\\s*false");

  List<ModuleDependency> of(Path module) {
    if (build.computedBlocks().stream()
        .flatMap(each -> GradleBuild.statements(each, RUNTIME).stream())
        .anyMatch(PROJECT.asPredicate())) {
      warnings.accept(
          "the Gradle script of %s computes the projects of a configure block, so the command may miss modules and their configuration. Declare dependencies on projects in each module's own script."
              .formatted(build.root()));
    }
    List<ModuleDependency> found = new ArrayList<>();
    for (String statement : GradleBuild.statements(build.configurationOf(module), RUNTIME)) {
      Set<String> exclusions =
          EXCLUSION
              .matcher(statement)
              .results()
              .map(it -> it.group(1) == null ? "*" : it.group(1))
              .collect(toSet());
      for (Matcher each = PROJECT.matcher(statement); each.find(); ) {
        String name = each.group(each.group(1) != null ? 1 : 2);
        Optional.ofNullable(name)
            .map(build::directory)
            .filter(Files::isDirectory)
            .map(it -> new ModuleDependency(it, it.toFile().getName(), exclusions, true))
            .ifPresentOrElse(
                found::add,
                () ->
                    warnings.accept(
                        "the Gradle script of %s depends on %s, so that project's configuration is not read. Write the project's name and its projectDir without variables."
                            .formatted(
                                module,
                                name == null
                                    ? "a project whose name it computes"
                                    : ":" + name + ", whose directory was not found")));
      }
    }
    return found;
  }
}
