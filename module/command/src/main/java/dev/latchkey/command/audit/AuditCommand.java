package dev.latchkey.command.audit;

import dev.latchkey.command.audit.internal.Baseline;
import dev.latchkey.command.audit.internal.Finding;
import dev.latchkey.command.audit.internal.GitHistory;
import dev.latchkey.command.audit.internal.Hit;
import dev.latchkey.command.audit.internal.Report;
import dev.latchkey.command.audit.internal.Scan;
import dev.latchkey.command.audit.internal.rule.PropertyMetadata;
import dev.latchkey.command.audit.internal.rule.SecretRules;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Project;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Lists plaintext secrets in the files of a project.
 *
 * @since 0.1
 */
@Command(
    name = "audit",
    description = "Finds plaintext secrets in configuration files and sources. Prints no secret.")
public final class AuditCommand implements Callable<Integer> {

  private static final String BASELINE = ".latchkey-baseline";

  @Mixin private final Console console = new Console();

  @Mixin private final Project project = new Project();

  @Option(
      names = "--format",
      defaultValue = "TABLE",
      description = "${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.")
  private Report format = Report.TABLE;

  @Option(
      names = "--output",
      paramLabel = "FILE",
      description = "File for the report. Default: standard output.")
  private @Nullable Path output;

  @Option(
      names = "--class-path",
      paramLabel = "PATH",
      defaultValue = "target/classes",
      description =
          "Class path of the application, whose metadata describes its properties. Default:"
              + " ${DEFAULT-VALUE}.")
  private String classPath = "";

  @Option(names = "--include-tests", description = "Also reads src/test.")
  private boolean includeTests;

  @Option(
      names = "--fail-on-findings",
      description =
          "Ends with exit code 1 if there is a finding that the baseline does not accept.")
  private boolean failOnFindings;

  @Option(
      names = "--write-baseline",
      description = "Accepts all current findings in " + BASELINE + ".")
  private boolean writeBaseline;

  @Override
  public Integer call() throws IOException {
    Path directory = project.directory();
    Scan scan =
        Scan.of(
            directory, includeTests, new SecretRules(PropertyMetadata.on(directory, classPath)));
    Optional<Set<Hit>> committed = GitHistory.committed(directory, scan.hits());
    List<Finding> findings =
        scan.hits().stream()
            .map(hit -> hit.finding(committed.map(hits -> hits.contains(hit)).orElse(null)))
            .toList();
    if (writeBaseline) {
      Baseline.write(directory.resolve(BASELINE), findings);
    }
    List<Finding> remaining = Baseline.remaining(directory.resolve(BASELINE), findings);
    Map<String, String> notes = new LinkedHashMap<>(scan.notes());
    if (committed.isEmpty()) {
      notes.put("Git's history", "not available, so it was not searched");
    }
    if (remaining.size() < findings.size()) {
      notes.put(
          BASELINE, "why %s more are not listed".formatted(findings.size() - remaining.size()));
    }
    String report = format.render(remaining, notes);
    if (output == null) {
      console.print(report);
    } else {
      Files.writeString(output, report);
    }
    return failOnFindings && !remaining.isEmpty() ? 1 : 0;
  }
}
