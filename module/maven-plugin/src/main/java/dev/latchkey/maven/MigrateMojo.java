package dev.latchkey.maven;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
import org.jspecify.annotations.Nullable;

/** Moves plaintext secrets from the configuration of an application to its store. */
@Mojo(name = "migrate", requiresDependencyResolution = ResolutionScope.RUNTIME, threadSafe = true)
final class MigrateMojo extends CommandMojo {

  /** Whether to write to the store and to change the files, instead of showing the changes. */
  @Parameter(property = "apply")
  private boolean apply;

  /** File with the environment variables of one profile, whose secrets move too. */
  @Parameter(property = "envFile")
  private @Nullable String envFile;

  @Parameter(defaultValue = "${project}", readonly = true)
  private @Nullable MavenProject project;

  MigrateMojo() {
    super("migrate");
  }

  @Override
  List<String> options() {
    List<String> options =
        new ArrayList<>(classPath(project == null ? List.of() : List.of(project)));
    if (apply) {
      options.add("--apply");
    }
    if (envFile != null) {
      options.addAll(List.of("--env-file", envFile));
    }
    return options;
  }

  /** No application could read the embedded store of a library, but all can read Vault. */
  @Override
  boolean serves(Reactor modules) {
    if (!isOnCommandLine()) {
      return super.serves(modules);
    }
    List<Path> libraries = once(modules::configuredLibraries);
    Path module = modules.current();
    if (libraries.contains(module) && !modules.setup(module).hasVault()) {
      modules.printLibrary("Each application that uses it says how to move its secrets.");
      return false;
    }
    return super.serves(modules)
        || (modules.build().hasMainClass()
            && libraries.stream().anyMatch(modules.build().modules()::contains));
  }
}
