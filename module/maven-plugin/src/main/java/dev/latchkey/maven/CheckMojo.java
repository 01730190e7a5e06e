package dev.latchkey.maven;

import java.io.File;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;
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

  /** Names are sufficient, so the other modules of the project do not have to be built. */
  @Override
  List<String> options() {
    if (project == null || project.getArtifacts().isEmpty()) {
      return List.of();
    }
    return List.of(
        "--class-path",
        project.getArtifacts().stream()
            .map(each -> "%s-%s.jar".formatted(each.getArtifactId(), each.getVersion()))
            .collect(Collectors.joining(File.pathSeparator)));
  }
}
