package dev.latchkey.command.internal.build;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  /** With such a block, the root's script configures other projects. */
  private static final Pattern BLOCK =
      Pattern.compile("(?m)^[ \\t]*(?:" + PROJECT + "|subprojects|(allprojects))\\s*\\{");

  private static final Pattern DIRECTORY =
      Pattern.compile(PROJECT + "\\.projectDir\\s*=[^\"'\\n]*[\"'](?:\\$[\\w.{}]+/)?([\\w. /-]+)");

  private static final Pattern TEST = Pattern.compile("(?m)^ *+\\w*[tT]est[^{}\\n]*");

  /** The directories of a module's direct dependencies. */
  static Stream<Path> dependenciesOf(Path module) {
    for (Path root = module; root != null; root = root.getParent()) {
      Optional<String> settings = script(root, "settings");
      if (settings.isPresent()) {
        GradleModules build = new GradleModules(root, settings.get());
        String own = root.equals(module) ? "" : script(module, "build").orElse("");
        return DEPENDENCY
            .matcher(own + "\n" + build.inRootScript(module))
            .results()
            .map(each -> build.directory(each.group(1)));
      }
    }
    return Stream.empty();
  }

  private String inRootScript(Path module) {
    return partsFor(module, script(root, "build").orElse(""), module.equals(root));
  }

  /**
   * @param applies whether the text outside of further blocks configures the module
   */
  private String partsFor(Path module, String script, boolean applies) {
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
          block.group(1) != null
              ? directory(block.group(1)).equals(module)
              : block.group(2) != null || !module.equals(root);
      parts.append(partsFor(module, script.substring(block.end(), end), isForModule));
    }
    return parts + (applies ? script.substring(end) : "");
  }

  private Path directory(String project) {
    return DIRECTORY
        .matcher(settings)
        .results()
        .filter(each -> letters(each.group(1)).equalsIgnoreCase(letters(project)))
        .map(each -> root.resolve(each.group(2)).normalize())
        .findFirst()
        .orElseGet(() -> defaultDirectory(project));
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
