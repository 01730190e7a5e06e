package dev.latchkey.command.migrate.internal;

import dev.latchkey.command.internal.Advice;
import dev.latchkey.command.internal.ImportedPaths;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.file.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps secrets out of the paths that the application imports. An import outranks the file that has
 * it, so the value in that file is often a developer's, which no server has ever used.
 *
 * @param path the path for secrets without a profile
 */
record ImportConflicts(ImportedPaths imported, String path, Advice advice) {

  /** What Spring Cloud Vault reads without an import, if the application has a bootstrap file. */
  private static final String BY_BOOTSTRAP =
      "vault:secret/application,vault:secret/application/*,"
          + "vault:secret/${spring.application.name:*},vault:secret/${spring.application.name:*}/*";

  static ImportConflicts of(
      Project project,
      String path,
      List<Setting> settings,
      SpringCloudVault cloud,
      boolean bootstrapsVault,
      @Nullable EnvFile variables) {
    List<String> imports = new ArrayList<>();
    settings.stream()
        .filter(it -> ImportedPaths.isImport(it.name()))
        .forEach(it -> imports.add(it.value()));
    cloud.importedPaths().forEach(it -> imports.add("vault:" + it));
    if (bootstrapsVault) {
      imports.add(BY_BOOTSTRAP);
    }
    if (variables != null) {
      variables.variables().values().stream()
          .filter(it -> ImportedPaths.isImport(it.name()))
          .forEach(it -> imports.add(it.value()));
    }
    return new ImportConflicts(ImportedPaths.of(project, imports), path, project.advice());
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
