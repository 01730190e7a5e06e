package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.Advice;
import dev.latchkey.command.internal.ImportedPaths;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.command.internal.scan.Scan;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps secrets out of the paths that the application imports. An import outranks the file that has
 * it, so the value in that file is often a developer's, which no server has ever used.
 *
 * @param path the path for secrets without a profile
 */
record ImportConflicts(ImportedPaths imported, String path, Advice advice) {

  /** What Spring Cloud Vault reads in a mount, with a bootstrap file or with {@code vault://}. */
  private static final String DEFAULT_PATHS =
      "vault:MOUNT/application,vault:MOUNT/application/*,"
          + "vault:MOUNT/${spring.application.name:*},vault:MOUNT/${spring.application.name:*}/*";

  private static final Pattern WITHOUT_PATH = Pattern.compile("vault://(?![^\\s,;}])");

  private static final Set<FileKind> DEPLOYING =
      Set.of(FileKind.YAML, FileKind.VARIABLES, FileKind.SCRIPT);

  /** Matches text, since a Helm template is not YAML. Kubernetes has the value on the next line. */
  private static final Pattern VARIABLE =
      Pattern.compile("SPRING_CONFIG_IMPORT\\w*+(.*+(?:\\s++value:.*+)?)");

  static ImportConflicts of(
      Project project,
      Scan scan,
      String path,
      List<Setting> settings,
      SpringCloudVault cloud,
      boolean bootstrapsVault,
      @Nullable EnvFile variables)
      throws IOException {
    List<String> imports = inDeploymentFiles(scan);
    if (variables != null) {
      variables.variables().values().stream()
          .filter(it -> ImportedPaths.isImport(it.name()))
          .forEach(it -> imports.add(it.value()));
    }
    if (bootstrapsVault || imports.stream().anyMatch(WITHOUT_PATH.asPredicate())) {
      // the mount can be set where the command does not see it
      imports.add(DEFAULT_PATHS.replace("MOUNT", path.replaceFirst("/.*", "")));
    }
    settings.stream()
        .filter(it -> ImportedPaths.isImport(it.name()))
        .forEach(it -> imports.add(it.value()));
    cloud.importedPaths().forEach(it -> imports.add("vault:" + it));
    return new ImportConflicts(ImportedPaths.of(project, imports), path, project.advice());
  }

  /** Returns the imports that manifests, Compose files and scripts pass as a variable. */
  private static List<String> inDeploymentFiles(Scan scan) throws IOException {
    List<String> imports = new ArrayList<>();
    for (Map.Entry<String, Path> file : scan.files().entrySet()) {
      if (DEPLOYING.contains(FileKind.of(file.getKey()))) {
        VARIABLE
            .matcher(TextFile.read(file.getValue(), file.getKey()).text())
            .results()
            .map(it -> it.group(1).replaceAll("\\{\\{.*?}}", "\\${template:-}"))
            .forEach(it -> imports.add(it.replaceAll("[\"'=]", " ")));
      }
    }
    return imports;
  }

  /** Says why no secret moves to a path, and what to do instead. Empty if secrets can move. */
  Optional<String> obstacle(String target) {
    if (!imported.contains(target)) {
      return Optional.empty();
    }
    // the last name of a path is also that of the application's policy
    String other = path.replaceFirst("/|$", "/properties/").replaceFirst("/$", "");
    return Optional.of(
        "not moved, since the application imports %s, where it could override another import or a server's value; delete it if an import supplies it, or else %s"
            .formatted(
                target,
                imported.contains(other + target.substring(path.length()))
                    ? "choose a --path that is not imported, with the variables in the imports set as on a server"
                    : "run `%s`".formatted(advice.with("--path", other).again())));
  }
}
