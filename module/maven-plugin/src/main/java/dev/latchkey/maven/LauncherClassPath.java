package dev.latchkey.maven;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.util.Objects.requireNonNull;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import javax.inject.Inject;
import javax.inject.Named;
import org.apache.maven.AbstractMavenLifecycleParticipant;
import org.apache.maven.MavenExecutionException;
import org.apache.maven.execution.MavenSession;
import org.apache.maven.project.MavenProject;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.RepositorySystem;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.artifact.DefaultArtifact;
import org.eclipse.aether.collection.CollectRequest;
import org.eclipse.aether.graph.Dependency;
import org.eclipse.aether.repository.WorkspaceReader;
import org.eclipse.aether.repository.WorkspaceRepository;
import org.eclipse.aether.resolution.ArtifactResult;
import org.eclipse.aether.resolution.DependencyRequest;
import org.eclipse.aether.resolution.DependencyResolutionException;
import org.jspecify.annotations.Nullable;

/**
 * Lists the jars of the command for the script {@code latchkeyw}, with the repositories and the
 * settings of the project's build.
 *
 * <p>The script loads this class from the project's folder as an extension. For a goal, Maven would
 * take the plugin from its local repository or from a mirror, where anyone could have published it.
 * An extension has only the classes of Maven, so this one must use no other module.
 */
@Named("latchkeyw")
final class LauncherClassPath extends AbstractMavenLifecycleParticipant {

  private static final String GROUP = "dev.latchkey";

  private static final String LIST = "latchkeyw.list";

  @Inject private @Nullable RepositorySystem repositories;

  /** The POM can import Latchkey's BOM, which Maven resolves while it reads the project. */
  @Override
  public void afterSessionStart(MavenSession session) {
    if (session.getUserProperties().containsKey(LIST)
        && session.getRepositorySession() instanceof DefaultRepositorySystemSession settings) {
      settings.setWorkspaceReader(Folder.of(session));
    }
  }

  @Override
  public void afterProjectsRead(MavenSession session) throws MavenExecutionException {
    Properties given = session.getUserProperties();
    if (!given.containsKey(LIST)) {
      return;
    }
    MavenProject project = session.getTopLevelProject();
    // The phase that the script names must run nothing, also if maven.config selects modules.
    session.getProjects().forEach(each -> each.getBuild().getPlugins().clear());
    // The root of a request keeps its optional dependencies, which complete the command's archive.
    Artifact command =
        new DefaultArtifact(
            GROUP, "latchkey-command", "jar", given.getProperty("latchkeyw.version"));
    CollectRequest graph =
        new CollectRequest(
            new Dependency(command, "runtime"), project.getRemoteProjectRepositories());
    DefaultRepositorySystemSession settings =
        new DefaultRepositorySystemSession(session.getRepositorySession())
            .setWorkspaceReader(Folder.of(session));
    try {
      StringBuilder jars = new StringBuilder();
      for (ArtifactResult each :
          requireNonNull(repositories)
              .resolveDependencies(settings, new DependencyRequest(graph, null))
              .getArtifactResults()) {
        jars.append(each.getArtifact().getPath().toRealPath()).append('\n');
      }
      Files.writeString(Path.of(given.getProperty(LIST)), jars, APPEND);
    } catch (DependencyResolutionException | IOException ex) {
      throw new MavenExecutionException("Cannot list the jars of the command: " + ex, ex);
    }
  }

  /** Answers for all of Latchkey's group, also for a missing file, so Maven asks nowhere else. */
  private record Folder(Path directory, WorkspaceRepository repository) implements WorkspaceReader {

    static Folder of(MavenSession session) {
      Path directory = Path.of(session.getUserProperties().getProperty("latchkeyw.folder"));
      return new Folder(directory.toAbsolutePath(), new WorkspaceRepository("latchkey"));
    }

    @Override
    public WorkspaceRepository getRepository() {
      return repository;
    }

    @Override
    public @Nullable File findArtifact(Artifact artifact) {
      String file =
          "dev/latchkey/%1$s/%2$s/%1$s-%2$s.%3$s"
              .formatted(artifact.getArtifactId(), artifact.getVersion(), artifact.getExtension());
      return artifact.getGroupId().equals(GROUP) ? directory.resolve(file).toFile() : null;
    }

    @Override
    public List<String> findVersions(Artifact artifact) {
      return List.of();
    }
  }
}
