package dev.latchkey.maven;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.inject.Inject;
import org.apache.maven.RepositoryUtils;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.DefaultDependencyResolutionRequest;
import org.apache.maven.project.DependencyResolutionException;
import org.apache.maven.project.MavenProject;
import org.apache.maven.project.ProjectDependenciesResolver;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.graph.DependencyNode;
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

  @Parameter(defaultValue = "${session}", readonly = true)
  private @Nullable MavenSession session;

  @Inject private @Nullable ProjectDependenciesResolver resolver;

  CheckMojo() {
    super("check");
  }

  @Override
  boolean coversEachApplication() {
    return true;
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
  private Stream<Artifact> libraries(Path directory) throws MojoFailureException {
    if (project == null || session == null || resolver == null) {
      return Stream.empty();
    }
    for (MavenProject module : session.getProjects()) {
      if (!module.equals(project) && Reactor.directory(module).equals(directory)) {
        try {
          return below(
              resolver
                  .resolve(
                      new DefaultDependencyResolutionRequest(module, session.getRepositorySession())
                          .setResolutionFilter((node, parents) -> false)) // downloads no jar
                  .getDependencyGraph());
        } catch (DependencyResolutionException ex) {
          throw new MojoFailureException(ex.getMessage(), ex);
        }
      }
    }
    return project.getArtifacts().stream().map(RepositoryUtils::toArtifact);
  }

  private static Stream<Artifact> below(DependencyNode node) {
    return node.getChildren().stream()
        .filter(each -> each.getDependency().getScope().matches("compile|runtime"))
        .flatMap(each -> Stream.concat(Stream.of(each.getArtifact()), below(each)));
  }
}
