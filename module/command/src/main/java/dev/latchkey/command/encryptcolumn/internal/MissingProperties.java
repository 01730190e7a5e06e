package dev.latchkey.command.encryptcolumn.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.command.internal.edit.NewProperties;
import dev.latchkey.command.internal.file.ProjectFiles;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;

/** The properties that follow from the annotations, and that every environment needs. */
record MissingProperties(Map<String, String> values, Console console, Changes changes) {

  /** Adds them to the project, or prints them. */
  void handle(Project project, boolean writes) throws IOException {
    if (writes) {
      addTo(project);
    } else {
      printBelow("Add these properties to the main configuration file, or use --write-properties");
    }
  }

  /** The same for properties that the main file has, and that tests with their own file lack. */
  void handleForTests(Project project, boolean writes) throws IOException {
    NewProperties files = new NewProperties(project);
    if (files.testsHideMainFile()) {
      copyToTests(files, project);
    }
    if (files.paths().isEmpty()) {
      return;
    }
    if (writes) {
      changes.write(files.files());
    }
    printBelow((writes ? "Added to " : "Add to ") + names(files, project));
  }

  private static String names(NewProperties files, Project project) {
    return String.join(
        " and ",
        files.paths().stream().map(it -> project.directory().relativize(it).toString()).toList());
  }

  private void addTo(Project project) throws IOException {
    NewProperties files = new NewProperties(project);
    try {
      for (Map.Entry<String, String> each : values.entrySet()) {
        files.add(null, each.getKey(), each.getValue());
      }
      if (files.testsHideMainFile()) {
        copyToTests(files, project);
      }
      files.check();
    } catch (LatchkeyException ex) {
      changes.keep();
      printBelow("Add these properties to the main configuration file");
      throw new LatchkeyException(
          String.valueOf(ex.getMessage()),
          "Add the properties above yourself. A migration that was saved is complete.",
          ex);
    }
    changes.write(files.files());
    printBelow("Added to " + names(files, project));
  }

  /** The tests keep the values that they already have. */
  private void copyToTests(NewProperties files, Project project) throws IOException {
    Set<ConfigurationPropertyName> own = new HashSet<>();
    ProjectFiles.below(project.directory().resolve("src/test/resources"), path -> false)
        .read(
            name ->
                project
                    .configurationNames()
                    .contains(name.replaceAll("^config/|\\.(?:properties|ya?ml)$", "")),
            file ->
                file.settings()
                    .forEach(
                        it ->
                            own.add(
                                ConfigurationPropertyName.adapt(
                                    it.name().replaceFirst("\\[0]$", ""), '.'))));
    for (Map.Entry<String, String> each : values.entrySet()) {
      if (!own.contains(ConfigurationPropertyName.adapt(each.getKey(), '.'))) {
        files.addForTests(null, each.getKey(), each.getValue());
      }
    }
  }

  private void printBelow(String heading) {
    console.line("%n%s:%n", heading);
    values.forEach((name, value) -> console.line("    %s=%s", name, value));
  }
}
