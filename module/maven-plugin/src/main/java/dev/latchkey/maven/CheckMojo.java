package dev.latchkey.maven;

import dev.latchkey.internal.StandardStreams;
import java.io.File;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.maven.RepositoryUtils;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.artifact.Artifact;
import org.jspecify.annotations.Nullable;

/** Checks everything that the application needs on the server. */
@Mojo(
    name = "check",
    requiresProject = false,
    requiresDependencyCollection = ResolutionScope.RUNTIME,
    threadSafe = true)
final class CheckMojo extends CommandMojo {

  @Parameter(defaultValue = "${project}", readonly = true)
  private @Nullable MavenProject project;

  CheckMojo() {
    super("check");
  }

  /** Checks each application, and names the modules, since the choice among them is a guess. */
  @Override
  void runForApplications(Reactor modules) throws MojoFailureException {
    List<Path> all = modules.applications();
    List<Path> skipped = all.stream().filter(it -> modules.setup(it).ignoresLatchkey()).toList();
    List<Path> checked = all.stream().filter(it -> !skipped.contains(it)).toList();
    List<Path> failed = new ArrayList<>();
    PrintWriter out = StandardStreams.outWriter(); // mvn -q hides Maven's log
    for (Path each : checked) {
      String name = modules.names(List.of(each));
      out.printf("%nModule %s%n", name).flush();
      if (run(each, modules.build(), modules.arguments()) != 0) {
        failed.add(each);
        if (modules.takesStoreFromRoot(each)) {
          out.printf(
                  "If %s starts in the root and takes its store from the files there, add -N to the call of Maven. The goal then checks only those files.%n",
                  name)
              .flush();
        }
      }
    }
    out.printf("%nChecked: %s%n", checked.isEmpty() ? "no module" : modules.names(checked));
    modules.printSkipped(skipped, out);
    modules.printStartableBeside(all, "check it", out);
    out.flush();
    if (checked.isEmpty()) {
      throw new MojoFailureException(
          "latchkey check has checked nothing, since it has skipped each module. Select an application that uses Latchkey, or name its store, as with the variable LATCHKEY_VAULT_URI.");
    }
    if (!failed.isEmpty()) {
      throw new MojoFailureException("latchkey check failed for " + modules.names(failed));
    }
  }

  /** Names are sufficient, so the other modules of the project do not have to be built. */
  @Override
  List<String> options(Path directory) throws MojoFailureException {
    String jars =
        libraries(directory.toAbsolutePath().normalize())
            .map(each -> "%s-%s.jar".formatted(each.getArtifactId(), each.getVersion()))
            .collect(Collectors.joining(File.pathSeparator));
    return jars.isEmpty() ? List.of() : List.of("--class-path", jars);
  }

  /** Maven has collected only the dependencies of the module for which it calls the goal. */
  @Override
  Stream<Artifact> libraries(Path directory) throws MojoFailureException {
    return project == null || isOtherModule(directory)
        ? super.libraries(directory)
        : project.getArtifacts().stream().map(RepositoryUtils::toArtifact);
  }
}
