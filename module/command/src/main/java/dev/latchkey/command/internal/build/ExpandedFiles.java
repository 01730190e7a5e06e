package dev.latchkey.command.internal.build;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.file.ProjectFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.util.PlaceholderResolutionException;

/**
 * The resources that Gradle's {@code expand} treats as templates. The application gets another text
 * than the command reads, and a reference in such a file breaks the build.
 */
public final class ExpandedFiles {

  public static final String REMEDY =
      """
      In processResources, replace expand with the filter ReplaceTokens, which leaves $ and \\ alone:

          Groovy: filter(org.apache.tools.ant.filters.ReplaceTokens, tokens: [version: project.version.toString()])
          Kotlin: filter<org.apache.tools.ant.filters.ReplaceTokens>("tokens" to mapOf("version" to project.version.toString()))

      In the same change, convert the templates: ${version} becomes @version@, \\$ becomes $, and \\\\ becomes \\.
      Add a token for each further variable. For the name of the project, use @project.name@.
      Then run the command again.""";

  private final Path directory;

  private final List<ResourceSet> expanded;

  ExpandedFiles(Path directory, List<ResourceSet> expanded) {
    this.directory = directory;
    this.expanded = expanded;
  }

  /** Whether Gradle expands a file, given its path in the project. The file need not exist. */
  public boolean contains(String file) {
    return file.startsWith(Build.RESOURCES)
        && expanded.stream().anyMatch(it -> it.contains(file.substring(Build.RESOURCES.length())));
  }

  public static String describe(String file) {
    return "Gradle's expand processes " + file;
  }

  /**
   * Runs a step that reads the configuration. If it fails because of a template, the usual advice
   * would break the build, and is replaced.
   */
  public <T> T explaining(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (LatchkeyException ex) {
      String message = String.valueOf(ex.getMessage());
      throw explained(
          ex, templates("$").stream().filter(it -> message.contains(it.replaceFirst(".*/", ""))));
    } catch (PlaceholderResolutionException ex) {
      throw explained(ex, templates("${" + ex.getPlaceholder() + "}").stream());
    }
  }

  private static RuntimeException explained(RuntimeException ex, Stream<String> templates) {
    return templates
        .findFirst()
        .<RuntimeException>map(
            it ->
                new LatchkeyException(
                    describe(it) + ", so the command cannot read it as the application does",
                    REMEDY,
                    ex))
        .orElse(ex);
  }

  /** The expanded files with properties that contain a text. */
  public List<String> templates(String text) {
    List<String> names = new ArrayList<>();
    Path resources = directory.resolve(Build.RESOURCES);
    if (!expanded.isEmpty() && Files.isDirectory(resources)) {
      ProjectFiles.below(resources, path -> false)
          .read(
              name -> name.matches(".*\\.(?:properties|ya?ml)") && contains(Build.RESOURCES + name),
              file -> {
                if (file.text().contains(text)) {
                  names.add(Build.RESOURCES + file.name());
                }
              });
    }
    return names;
  }
}
