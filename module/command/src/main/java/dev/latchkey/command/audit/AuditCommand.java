package dev.latchkey.command.audit;

import dev.latchkey.command.audit.internal.Audit;
import dev.latchkey.command.audit.internal.Baseline;
import dev.latchkey.command.audit.internal.Report;
import dev.latchkey.command.audit.internal.Table;
import dev.latchkey.command.internal.ApplicationResources;
import dev.latchkey.command.internal.Console;
import dev.latchkey.command.internal.Progress;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.edit.Changes;
import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.command.internal.rule.PropertyMetadata;
import dev.latchkey.command.internal.rule.SecretRules;
import dev.latchkey.command.internal.scan.Finding;
import dev.latchkey.command.internal.scan.GitHistory;
import dev.latchkey.command.internal.scan.Hit;
import dev.latchkey.command.internal.scan.Scan;
import dev.latchkey.internal.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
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
      names = "--exclude",
      paramLabel = "GLOB",
      arity = "1..*", // on Windows, Java replaces a pattern with the files that match it
      description = "Leaves out the files or directories whose path in the project matches.")
  private List<String> excluded = new ArrayList<>();

  @Option(
      names = "--show-examples",
      description = "Lists the values that are left out as likely examples.")
  private boolean showExamples;

  @Option(
      names = "--fail-on-skipped",
      description = "Ends with exit code 1 if a file is too large or cannot be read.")
  private boolean failOnSkipped;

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
    PropertyMetadata metadata = PropertyMetadata.on(directory, classPath);
    SecretRules rules = new SecretRules(metadata);
    Scan scan;
    Audit audit;
    try (Progress progress = console.progress()) {
      scan =
          Scan.of(
              directory,
              includeTests,
              new Exclusions(directory, project.usersPath("~"), excluded),
              rules,
              progress);
      if (writeBaseline) {
        String baseline = Baseline.text(scan.hits());
        FileLimit.OTHER.check(
            baseline.getBytes(StandardCharsets.UTF_8).length, "The new " + BASELINE);
        save(directory.resolve(BASELINE), baseline);
      }
      audit = audit(directory, scan, metadata, progress);
    }
    if (writeBaseline) {
      tell("Wrote " + BASELINE);
    }
    if (output == null) {
      console.print(format.render(audit));
    } else {
      save(output, format.render(audit));
    }
    boolean fails =
        (failOnFindings && !audit.findings().isEmpty())
            || (failOnSkipped && !scan.coverage().skipped().isEmpty());
    if (fails && output != null) {
      console.print(Table.closing(audit));
    }
    nameOtherModules(directory);
    return fails ? 1 : 0;
  }

  private void nameOtherModules(Path directory) throws IOException {
    ApplicationResources resources = project.resources();
    String names =
        resources.names(
            resources.libraries().possible().stream().filter(it -> !it.startsWith(directory)),
            ", ");
    if (names.isEmpty()) {
      return;
    }
    String root = project.build().root().toString();
    tell(
        Printable.text(
            "Left out: the modules on which this one depends (%s). To audit the whole build, run:\n\n    %s"
                .formatted(names, project.advice().with("--project", root).command("audit"))));
  }

  private static void save(Path file, String text) throws IOException {
    Changes.allOrNone(changes -> changes.overwrite(file, text));
  }

  /** Keeps a text out of a report that a program reads. */
  private void tell(String text) {
    if (format == Report.TABLE || output != null) {
      console.line("%s", text);
    } else {
      console.note(text);
    }
  }

  private Audit audit(Path directory, Scan scan, PropertyMetadata metadata, Progress progress)
      throws IOException {
    List<Hit> remaining = Baseline.remaining(directory.resolve(BASELINE), scan.hits());
    Optional<Set<Hit>> committed = GitHistory.committed(directory, remaining, progress);
    Map<String, String> notes = new LinkedHashMap<>(scan.notes());
    notes.putAll(metadata.skipped());
    if (committed.isEmpty()) {
      notes.put("Git's history", "not available, so it was not searched");
    }
    if (remaining.size() < scan.hits().size()) {
      notes.put(
          BASELINE,
          "the baseline, which hides %s of the findings"
              .formatted(scan.hits().size() - remaining.size()));
    }
    List<Finding> findings =
        remaining.stream()
            .map(hit -> hit.finding(committed.map(hits -> hits.contains(hit)).orElse(null)))
            .toList();
    List<Finding> examples = scan.examples().stream().map(hit -> hit.finding(null)).toList();
    return new Audit(
        directory.toRealPath(),
        findings,
        scan.hits().size() - remaining.size(),
        examples,
        showExamples,
        notes,
        scan.coverage());
  }
}
