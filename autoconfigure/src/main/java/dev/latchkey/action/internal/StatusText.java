package dev.latchkey.action.internal;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Performed;
import dev.latchkey.actuate.RotationOperations;
import dev.latchkey.actuate.internal.StartupSummary;
import dev.latchkey.actuate.internal.text.Commands;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.KeysetStatus.References;
import dev.latchkey.key.rotation.internal.column.ColumnStatus;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/** Lays out the status for a terminal. Its findings and its advice are those of the page. */
final class StatusText {

  private final StringBuilder text = new StringBuilder();
  private final RotationOperations operations;
  private final PageText page;

  StatusText(RotationOperations operations, PageText page) {
    this.operations = operations;
    this.page = page;
  }

  /**
   * The status of everything with a matching name. The verdict is last, where a terminal shows it.
   */
  String of(RotationDescriptor status, Predicate<String> isShown, List<Problem> problems) {
    new TreeMap<>(status.keysets())
        .forEach(
            (name, keyset) -> {
              if (isShown.test(name)) {
                keys(name, keyset);
                steps(name, keyset);
                line("");
              }
            });
    named("Secret", status.secrets(), isShown, StartupSummary::describe);
    named("Certificate", status.certificates(), isShown, StartupSummary::describe);
    status.lookups().stream()
        .filter(it -> isShown.test(it.property()))
        .forEach(it -> line("Lookup " + StartupSummary.describe(it)));
    problems(problems);
    line(
        "Status: "
            + (problems.isEmpty() ? "ok" : "attention, %s to resolve".formatted(problems.size())));
    return text.toString();
  }

  /** The result of an action on a keyset. The next steps depend on a count. */
  String of(String name, Performed performed, List<Problem> problems) {
    line(String.valueOf(performed.message()));
    if (performed.risk() != null) {
      line("Risk: " + performed.risk());
    }
    line("");
    keys(name, performed.keyset());
    if (performed.keyset().keys().stream()
        .anyMatch(it -> it.state() == KeyState.ACTIVE && it.references() != null)) {
      steps(name, performed.keyset());
    }
    line("");
    problems(problems);
    return text.toString();
  }

  private <T> void named(
      String type, Map<String, T> all, Predicate<String> isShown, Function<T, String> describe) {
    all.entrySet().stream()
        .filter(it -> isShown.test(it.getKey()))
        .forEach(
            it -> line("%s %s: %s".formatted(type, it.getKey(), describe.apply(it.getValue()))));
  }

  private void keys(String name, Keyset keyset) {
    line(
        "Keyset %s: %s, generation %s"
            .formatted(name, StartupSummary.describe(keyset), keyset.generation()));
    keyset.keys().forEach(this::key);
    if (keyset.next().blockedBy() != null) {
      line("  Its next step waits: " + keyset.next().blockedBy());
    }
    RotationDescriptor.Kms kms = keyset.kms();
    if (kms != null && kms.version() != null) {
      line(
          "  Wrapped by %s, version %s%s"
              .formatted(
                  kms.key(),
                  kms.version(),
                  Boolean.FALSE.equals(kms.current()) ? ", which is not the newest" : ""));
    }
    Reencryption run = keyset.reencryption();
    if (run != null) {
      line(
          "  Last run, started %s%s, requested by %s: %s"
              .formatted(
                  run.startedAt().truncatedTo(ChronoUnit.SECONDS),
                  run.key() == null ? "" : " with key " + run.key(),
                  run.by(),
                  of(run)));
    }
  }

  private void key(RotationDescriptor.Key key) {
    List<String> facts =
        new ArrayList<>(List.of(key.state().name().toLowerCase(Locale.ROOT).replace('_', '-')));
    if (key.compromised() && key.state() != KeyState.COMPROMISED) {
      facts.add("compromised");
    }
    References counted = key.references();
    if (counted != null) {
      new TreeMap<>(counted.byData()).forEach((data, rows) -> facts.add(rows + " " + data));
      if (!counted.complete()) {
        facts.add("not all data is counted");
      }
    }
    if (key.destroyableFrom() != null) {
      facts.add("can be destroyed from " + key.destroyableFrom());
    }
    RotationDescriptor.Destruction destruction = key.destruction();
    if (destruction != null) {
      facts.add("destruction requested by " + destruction.by());
    }
    line("  Key %-10s  %s".formatted(key.id(), String.join(", ", facts)));
    KeyDestruction.Receipt receipt = destruction == null ? null : destruction.receipt();
    if (receipt != null) {
      line(
          "    Verified at %s. %s"
              .formatted(receipt.verifiedAt(), String.join(" ", receipt.evidence())));
      receipt.beyondReach().forEach(it -> line("    Copies may remain: " + it));
    }
  }

  private void steps(String name, Keyset keyset) {
    Commands commands = page.commands();
    KeysetNotes notes = operations.notes(name);
    if (notes.steps() != null) {
      line("  It rotates in two steps: " + commands.advice(name, notes.steps()));
    }
    for (ColumnStatus column : notes.columns()) {
      ColumnStatus.Count count = column.plaintext();
      line(
          "  The %s: mode %s, plaintext rows: %s"
              .formatted(
                  column.data(),
                  column.mode(),
                  count == null || !count.complete() ? "unknown" : count.rows()));
      line(
          "    "
              + commands.advice(name, column.nextStep())
              + (column.request() == null
                  ? ""
                  : " Run `%s`.".formatted(commands.request(name, column.request()))));
    }
    operations.tasks(name, keyset, page).forEach(it -> line("  " + it));
  }

  private void problems(List<Problem> problems) {
    problems.stream()
        .sorted(Comparator.comparing(Problem::severity))
        .forEach(
            each -> {
              line(
                  "Requires attention (%s, %s): %s"
                      .formatted(each.severity().text(), each.kind().name(), each.message()));
              each.commands().forEach(it -> line("    " + it));
              line("");
            });
  }

  /** The progress of a run, in one line. */
  static String of(Reencryption run) {
    Reencryption.Rows rows =
        Objects.requireNonNullElse(
            run.rows(),
            new Reencryption.Rows(
                run.read(), run.reencrypted(), run.failed(), run.remaining(), run.perSecond()));
    String figures =
        "%s rows read, %s changed, %s failed".formatted(rows.read(), rows.changed(), rows.failed());
    if (run.complete() || run.outdated()) {
      return "%s %s: %s".formatted(kindOf(run), run.complete() ? "complete" : "outdated", figures);
    }
    Long remaining = rows.remaining();
    return "%s %s: %s%s%s%s"
        .formatted(
            kindOf(run),
            run.instance() == null ? "paused" : "on " + run.instance(),
            figures,
            remaining == null ? "" : ", %s remaining".formatted(remaining),
            remaining == null || rows.perSecond() == 0
                ? ""
                : ", about %s left"
                    .formatted(PageText.of(Duration.ofSeconds(1 + remaining / rows.perSecond()))),
            run.problem() == null ? "" : "; " + run.problem());
  }

  static String kindOf(Reencryption run) {
    return run.action().equals(KeyAction.DECRYPT.text()) ? "Decryption" : "Re-encryption";
  }

  private void line(String line) {
    text.append(line).append('\n');
  }
}
