package dev.latchkey.actuate;

import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Lookup;
import dev.latchkey.actuate.SecretDescriptor.Lease;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageStyle;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.actuate.internal.text.ProblemText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link RotationEndpoint} as a page for people: problems first, then keysets, secrets,
 * certificates and lookups. It has no script, loads nothing, and cannot act: it shows the commands
 * that do.
 */
final class RotationPage {

  /** A longer list is closed, except for what requires attention. */
  private static final int MAX_OPEN = 3;

  private static final Markup DO_NOT_RESTART =
      Markup.of(
          "<p class=\"stop\" role=\"alert\"><strong>DO NOT RESTART.</strong> A new process could lack keys that running instances have. Stop deployments and autoscaling, and resolve the first problem below.</p>\n");

  private final RotationDescriptor status;
  private final List<Problem> problems;
  private final Function<String, KeysetNotes> notes;
  private final PageText text;
  private final Set<String> troubled = new HashSet<>();

  private RotationPage(
      RotationDescriptor status,
      List<Problem> problems,
      Function<String, KeysetNotes> notes,
      PageText text) {
    this.status = status;
    this.problems = problems.stream().sorted(Comparator.comparing(Problem::severity)).toList();
    this.notes = notes;
    this.text = text;
    problems.stream().flatMap(each -> Stream.ofNullable(each.name())).forEach(troubled::add);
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
        <header><h1>%s</h1><p class="status %s">%s</p><p class="soft">%s%s%sShown at %s. <a href="">Refresh</a></p></header>
        <main>
        %s%s%s%s%s%s%s%s%s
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
        status.instance() == null ? "" : "Instance %s. ".formatted(status.instance()),
        store(),
        status.lastBackup() == null
            ? Markup.NONE
            : Markup.of("Last backup: %s. ", text.timeWithDistance(status.lastBackup())),
        text.time(text.now()),
        problems.stream().anyMatch(Problem::forbidsRestart) ? DO_NOT_RESTART : Markup.NONE,
        section("Requires attention", "problems", problems, this::problem),
        named("Keysets", status.keysets(), this::keyset),
        status.keysets().values().stream().anyMatch(it -> TimeLine.of(it, text.now()).hasHistory())
            ? TimeLine.legend()
            : Markup.NONE,
        named("Secrets", status.secrets(), this::secret),
        named("Certificates", status.certificates(), this::certificate),
        section("Lookups at startup", "", status.lookups(), this::lookup),
        section("Hidden references", "", status.hiddenReferences(), RotationPage::hidden),
        footer());
  }

  private String store() {
    RotationDescriptor.Freshness freshness = status.freshness();
    return status.store() == null || freshness == null
        ? ""
        : "Store: %s, last confirmed as current %s ago%s. "
            .formatted(
                status.store().type(),
                freshness.age(),
                freshness.state().equals("stale") ? " (stale)" : "");
  }

  private <T> Markup named(String title, Map<String, T> all, BiFunction<String, T, Markup> item) {
    return section(
        title,
        "",
        all.entrySet().stream()
            .sorted(
                Comparator.<Map.Entry<String, T>, Boolean>comparing(
                        each -> !troubled.contains(each.getKey()))
                    .thenComparing(Map.Entry::getKey))
            .toList(),
        each -> item.apply(each.getKey(), each.getValue()));
  }

  private static <T> Markup section(
      String title, String type, Collection<T> all, Function<T, Markup> item) {
    return all.isEmpty()
        ? Markup.NONE
        : Markup.of(
            "<section>\n<h2>%s (%s)</h2>\n<ul class=\"%s\">\n%s</ul>\n</section>\n",
            title, all.size(), type, Markup.join(all.stream().map(item).toList()));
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
        "<li class=\"%s\"><span class=\"tag\">%s: %s</span> %s</li>\n",
        problem.severity().text(),
        problem.severity().text(),
        problem.kind().name(),
        Markup.join(parts));
  }

  private static Markup step(String label, Object content) {
    return Markup.of("<div><b>%s:</b> %s</div>", label, content);
  }

  private Markup keyset(String name, Keyset keyset) {
    return new KeysetBox(name, keyset, notes.apply(name), text)
        .draw(troubled.contains(name) || status.keysets().size() <= MAX_OPEN);
  }

  private Markup secret(String name, SecretDescriptor secret) {
    return Markup.of(
        "<li><div class=\"box\"><h3>%s</h3> <span class=\"soft\">%s, version %s%s, confirmed"
            + " %s</span>%s<ul>%s</ul></div></li>\n",
        name,
        secret.reference(),
        secret.version(),
        secret.stale() ? ", stale" : "",
        text.timeWithDistance(secret.times().get("confirmed")),
        lease(secret.lease()),
        ifTroubled(name, Suggestion.READ_SECRET));
  }

  private Markup ifTroubled(String name, Suggestion onInstance) {
    return troubled.contains(name) && text.commands().reachInstance()
        ? onInstance.draw(name, text)
        : Markup.NONE;
  }

  private Markup lease(@Nullable Lease lease) {
    if (lease == null) {
      return Markup.NONE;
    }
    Instant now = text.now();
    Instant ends = lease.times().getOrDefault("ends", now);
    Instant start = lease.times().getOrDefault("renewed", lease.times().getOrDefault("taken", now));
    Duration left = Duration.between(now, ends);
    double share =
        (double) Math.max(0, left.toMillis())
            / Math.max(1, Duration.between(start, ends).toMillis());
    return Markup.of(
        "%s<span class=\"soft\">Lease expires %s%s</span>",
        TimeLine.share("active", share, 0, left.isNegative() ? null : left),
        text.timeWithDistance(ends),
        lease.renewable() ? ", unless it is renewed" : "");
  }

  private Markup certificate(String name, CertificateDescriptor certificate) {
    return Markup.of(
        "<li><div class=\"box\"><h3>%s</h3> %s<div class=\"soft\">Trusts %s</div><ul>%s</ul></div></li>\n",
        name,
        certificate.serial() == null
            ? Markup.NONE
            : Markup.of(
                "<span class=\"soft\">%s from %s, serial %s</span>%s<div>Expires %s, next renewal %s</div>",
                certificate.subject(),
                certificate.signedBy(),
                certificate.serial(),
                certificate.issuer() == null
                    ? Markup.NONE
                    : Markup.of("<div class=\"soft\">Signed by %s</div>", certificate.issuer()),
                text.timeWithDistance(certificate.expires()),
                text.timeWithDistance(certificate.nextRenewal())),
        certificate.trusts().isEmpty() ? "no issuer" : String.join("; ", certificate.trusts()),
        certificate.serial() == null
            ? Markup.NONE
            : ifTroubled(name, Suggestion.RENEW_CERTIFICATE));
  }

  private Markup lookup(Lookup lookup) {
    return Markup.of(
        "<li><div class=\"box\">%s <span class=\"soft\">from %s%s, read %s</span></div></li>\n",
        lookup.property(),
        lookup.reference(),
        lookup.version() == null ? "" : ", version " + lookup.version(),
        text.time(lookup.readAt()));
  }

  private static Markup hidden(RotationDescriptor.HiddenReference it) {
    return Markup.of(
        "<li><div class=\"box\">%s: %s <span class=\"soft\">%s hides %s. %s.</span></div></li>\n",
        it.property(), it.comparison(), it.hiddenBy(), it.reference(), it.advice());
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
