package dev.latchkey.actuate;

import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageStyle;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.ProblemText;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * The {@link RotationEndpoint} as a page for people: problems first, then keysets, secrets,
 * certificates and lookups. It has no script, loads nothing, and cannot act: it shows the commands
 * that do.
 */
final class RotationPage {

  /** With more keysets than these, all rows are closed. */
  private static final int MAX_OPEN = 3;

  private static final Markup DO_NOT_RESTART =
      Markup.of(
          "<p class=\"stop\" role=\"alert\"><strong>DO NOT RESTART.</strong> A new process could lack keys that running instances have. Stop deployments and autoscaling, and resolve the first problem below.</p>\n");

  private final RotationDescriptor status;
  private final List<Problem> problems;
  private final Function<String, KeysetNotes> notes;
  private final PageText text;
  private final Map<Subject, Problem> worst = new HashMap<>();

  private RotationPage(
      RotationDescriptor status,
      List<Problem> problems,
      Function<String, KeysetNotes> notes,
      PageText text) {
    this.status = status;
    this.problems = problems.stream().sorted(Comparator.comparing(Problem::severity)).toList();
    this.notes = notes;
    this.text = text;
    this.problems.forEach(each -> worst.putIfAbsent(each.subject(), each));
  }

  static String of(
      RotationDescriptor status,
      List<Problem> problems,
      Function<String, KeysetNotes> notes,
      PageText text) {
    return new RotationPage(status, problems, notes, text).page().text();
  }

  private Markup page() {
    String summary = problems.isEmpty() ? "OK" : ProblemText.summary(problems);
    String title =
        status.application() == null ? "Latchkey" : "Latchkey in " + status.application();
    SecretRows rows = new SecretRows(text);
    return Markup.of(
        """
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta http-equiv="Content-Security-Policy" content="%s">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>%s: %s</title>
        <style>%s</style>
        </head>
        <body>
        <header><h1>%s</h1><p class="status %s">%s</p><p class="soft">%s. All times are in UTC. <a href="">Refresh</a></p></header>
        <main>
        %s<p class="facts soft">%s</p>
        %s%s%s%s%s%s%s
        </main>
        </body>
        </html>
        """,
        new Markup(PageStyle.POLICY),
        title,
        summary,
        new Markup(PageStyle.CSS),
        title,
        problems.isEmpty() ? "ok" : "attention " + problems.get(0).severity().text(),
        summary,
        text.time(text.now()),
        problems.stream().anyMatch(Problem::forbidsRestart) ? DO_NOT_RESTART : Markup.NONE,
        Markup.each("<span>%s</span> ", facts()),
        problems.isEmpty()
            ? Markup.NONE
            : Markup.of(
                "<section>\n<h2>Requires attention</h2>\n<ol class=\"entries\">\n%s</ol>\n</section>\n",
                Markup.join(problems.stream().map(this::problem).toList())),
        PageRow.table(
            "Keysets",
            rows(status.keysets(), Subject::keyset, this::keyset),
            "Active key",
            "Rotation",
            "Stored data",
            "State"),
        PageRow.table(
            "Secrets",
            rows(status.secrets(), Subject::secret, rows::secret),
            "Version",
            "Changes",
            "Reference",
            "State"),
        PageRow.table(
            "Certificates",
            rows(status.certificates(), Subject::certificate, rows::certificate),
            "Validity",
            "Renewal",
            "Subject",
            "State"),
        PageRow.table(
            "Lookups at startup",
            status.lookups().stream().map(rows::lookup).toList(),
            "Version",
            "Read",
            "Reference"),
        PageRow.table(
            "Hidden references",
            status.hiddenReferences().stream().map(SecretRows::hidden).toList()),
        footer());
  }

  private List<Markup> facts() {
    List<Markup> facts = new ArrayList<>();
    nextRotation().ifPresent(facts::add);
    if (status.lastBackup() != null) {
      facts.add(Markup.of("Last backup: %s", text.distance(status.lastBackup())));
    }
    RotationDescriptor.Freshness freshness = status.freshness();
    if (status.store() != null && freshness != null) {
      facts.add(
          Markup.of(
              "Store: %s, confirmed as current %s ago%s",
              status.store().type(),
              freshness.age(),
              freshness.state().equals("stale") ? " (stale)" : ""));
    }
    if (status.instance() != null) {
      facts.add(Markup.of("Instance: %s", status.instance()));
    }
    return facts;
  }

  /** Names the keyset that rotates first, and counts those that seem to rotate with it. */
  private Optional<Markup> nextRotation() {
    List<Map.Entry<String, Instant>> planned = new ArrayList<>();
    status
        .keysets()
        .forEach(
            (name, keyset) ->
                Optional.ofNullable(KeysetRow.rotatesAt(keyset))
                    .ifPresent(at -> planned.add(Map.entry(name, at))));
    Function<Instant, String> when =
        at -> at.isAfter(text.now()) ? TimeText.distance(at, text.now()) : "due now";
    return planned.stream()
        .min(Map.Entry.comparingByValue())
        .map(
            first -> {
              String time = when.apply(first.getValue());
              long more =
                  planned.stream().filter(it -> when.apply(it.getValue()).equals(time)).count() - 1;
              return Markup.of(
                  "Next rotation: <b>%s%s, %s</b>",
                  first.getKey(), more == 0 ? "" : " and %s more".formatted(more), time);
            });
  }

  private interface Row<T> {
    Markup draw(String name, T descriptor, Optional<Problem> worst);
  }

  /** Draws the rows that have a problem first. */
  private <T> List<Markup> rows(Map<String, T> all, Function<String, Subject> subject, Row<T> row) {
    Function<String, Optional<Problem>> problem =
        subject.andThen(worst::get).andThen(Optional::ofNullable);
    return all.entrySet().stream()
        .sorted(
            Comparator.<Map.Entry<String, T>, Boolean>comparing(
                    each -> problem.apply(each.getKey()).isEmpty())
                .thenComparing(Map.Entry::getKey))
        .map(each -> row.draw(each.getKey(), each.getValue(), problem.apply(each.getKey())))
        .toList();
  }

  private Markup problem(Problem problem) {
    List<Markup> parts = new ArrayList<>();
    Remedy remedy = problem.remedy();
    parts.add(text.draw(problem.message()));
    if (!remedy.text().isEmpty()) {
      parts.add(step(remedy.waits() ? "Wait" : "Do", text.draw(remedy.text())));
    }
    remedy.risks().forEach(each -> parts.add(step("Risk", each)));
    remedy.commands().forEach(each -> parts.add(step("Run", PageText.command(each))));
    String name = Objects.requireNonNullElse(problem.name(), "KEYSET");
    remedy.requests().forEach(each -> parts.add(step("Send", text.request(name, each))));
    return Markup.of(
        "<li class=\"%s\"><span class=\"tag %1$s\">%1$s: %s</span> %s</li>\n",
        problem.severity().text(), problem.kind().name(), Markup.join(parts));
  }

  private static Markup step(String label, Object content) {
    return Markup.of("<div><b>%s:</b> %s</div>", label, content);
  }

  private Markup keyset(String name, Keyset keyset, Optional<Problem> problem) {
    return new KeysetRow(name, keyset, notes.apply(name), text)
        .draw(problem, status.keysets().size() <= MAX_OPEN);
  }

  private Markup footer() {
    return status.keysets().isEmpty()
            && status.secrets().isEmpty()
            && status.certificates().isEmpty()
        ? Markup.NONE
        : Markup.of(
            "<p class=\"soft\">This page is read-only. %s%s</p>",
            text.draw(text.commands().requirements()), procedure());
  }

  private Markup procedure() {
    return status.keysets().values().stream().allMatch(each -> each.policy() == null)
        ? Markup.NONE
        : text.draw(Text.of(" %s", text.commands().destructionSteps()));
  }
}
