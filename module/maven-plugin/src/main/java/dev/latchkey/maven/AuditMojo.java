package dev.latchkey.maven;

import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.apache.maven.project.MavenProject;

/** Finds plaintext secrets in configuration files and sources of all modules. */
@Mojo(
    name = "audit",
    aggregator = true,
    requiresDependencyResolution = ResolutionScope.RUNTIME,
    threadSafe = true)
final class AuditMojo extends CommandMojo {

  /** Whether the build fails if there is a finding that the baseline does not accept. */
  @Parameter(property = "failOnFindings")
  private boolean failOnFindings;

  /** Whether the build fails if a file is too large or cannot be read. */
  @Parameter(property = "failOnSkipped")
  private boolean failOnSkipped;

  /** Whether to list the values that are left out as likely examples. */
  @Parameter(property = "showExamples")
  private boolean showExamples;

  /** Glob patterns of the files and directories that are not read. */
  @Parameter(property = "latchkey.excludes")
  private List<String> excludes = List.of();

  @Parameter(defaultValue = "${reactorProjects}", readonly = true)
  private List<MavenProject> modules = List.of();

  AuditMojo() {
    super("audit");
  }

  @Override
  List<String> options() {
    List<String> options = new ArrayList<>(classPath(modules));
    if (failOnFindings) {
      options.add("--fail-on-findings");
    }
    if (failOnSkipped) {
      options.add("--fail-on-skipped");
    }
    if (showExamples) {
      options.add("--show-examples");
    }
    excludes.forEach(each -> options.add("--exclude=" + each));
    return options;
  }
}
