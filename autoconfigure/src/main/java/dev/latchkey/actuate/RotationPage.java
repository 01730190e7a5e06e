package dev.latchkey.actuate;

import dev.latchkey.actuate.RotationDescriptor.Key;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.RotationDescriptor.Lookup;
import dev.latchkey.actuate.RotationDescriptor.Next;
import dev.latchkey.actuate.SecretDescriptor.Lease;
import dev.latchkey.internal.DurationText;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The {@link RotationEndpoint} as a page for people: problems first, then keysets, secrets,
 * certificates and lookups. It has no script, loads nothing, and cannot act: it shows the commands
 * that do.
 */
final class RotationPage {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("d MMM uuuu HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final DateTimeFormatter DAY =
      DateTimeFormatter.ofPattern("d MMM uuuu", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final Pattern OPTION = Pattern.compile("(?<= )--?[\\w-]+");

  /** A longer list is closed, except for what requires attention. */
  private static final int MAX_OPEN = 8;

  private final RotationDescriptor status;
  private final List<Problem> problems;
  private final Instant now;
  private final Set<String> troubled = new HashSet<>();

  private RotationPage(RotationDescriptor status, List<Problem> problems, Instant now) {
    this.status = status;
    this.problems = problems;
    this.now = now;
    problems.stream().flatMap(each -> Stream.ofNullable(each.name())).forEach(troubled::add);
  }

  static String of(RotationDescriptor status, List<Problem> problems, Instant now) {
    return new RotationPage(status, problems, now).page().text();
  }

  private Markup page() {
    String summary = problems.isEmpty() ? "OK" : problems.size() + " to resolve";
    return Markup.of(
        """
        <!DOCTYPE html>
        <html lang="en">
        <head>
        <meta charset="utf-8">
        <meta http-equiv="Content-Security-Policy" content="%s">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <title>Latchkey: %s</title>
        <style>%s</style>
        </head>
        <body>
        <header><h1>Latchkey</h1><p class="status %s">%s</p>%s<p class="soft">Shown at %s. <a href="">Refresh</a></p></header>
        <main>
        %s%s%s%s%s%s
        </main>
        </body>
        </html>
        """,
        new Markup(PageStyle.POLICY),
        summary,
        new Markup(PageStyle.CSS),
        status.status(),
        summary,
        store(),
        time(now),
        section("Requires attention", "problems", problems, this::problem),
        named("Keysets", status.keysets(), this::keyset),
        named("Secrets", status.secrets(), this::secret),
        named("Certificates", status.certificates(), this::certificate),
        section("Lookups at startup", "", status.lookups(), this::lookup),
        commands());
  }

  private Markup store() {
    return status.store() == null || status.freshness() == null
        ? Markup.NONE
        : Markup.of(
            "<p class=\"soft\">Store: %s, last proven read %s ago (%s)</p>",
            status.store().type(), status.freshness().age(), status.freshness().state());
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
    String[] pieces = problem.text().split("`", -1);
    for (int i = 0; i < pieces.length; i++) {
      boolean isLast = i == pieces.length - 1;
      parts.add(
          i % 2 == 1 && !isLast
              ? command(pieces[i])
              : Markup.of(i % 2 == 1 ? "`%s" : "%s", pieces[i]));
    }
    String separator = " ";
    for (String each : problem.commands()) {
      parts.add(Markup.of("%s%s", separator, command(each)));
      separator = ", ";
    }
    if (problem.name() != null && problem.request() != null) {
      parts.add(Markup.of(" %s", command(request(problem.name(), problem.request()))));
    }
    return Markup.of("<li>%s</li>\n", Markup.join(parts));
  }

  /** Browsers would break a line after the dash of an option. */
  private static Markup command(String text) {
    String escaped = Markup.of("%s", text).text();
    return Markup.of(
        "<code>%s</code>", new Markup(OPTION.matcher(escaped).replaceAll("<span>$0</span>")));
  }

  private static String request(String name, String body) {
    return "curl -H 'Content-Type: application/json' -d '%s' \"$URL/%s\"".formatted(body, name);
  }

  private Markup keyset(String name, Keyset keyset) {
    boolean open = troubled.contains(name) || status.keysets().size() <= MAX_OPEN;
    TimeLine line = TimeLine.of(keyset, now);
    List<Key> newestFirst = new ArrayList<>(keyset.keys());
    Collections.reverse(newestFirst);
    return Markup.of(
        """
        <li><details class="box"%s><summary><h3>%s</h3> <span class="soft">%s%s</span></summary>
        <div class="inside"><p>%s</p>%s<ul>
        %s</ul></div></details></li>
        """,
        new Markup(open ? " open" : ""),
        name,
        keyset.template(),
        keyset.policy() == null ? ", owned by " + keyset.owner() : "",
        next(keyset.next()),
        reencryption(keyset.reencryption()),
        Markup.join(newestFirst.stream().map(key -> key(key, keyset.next(), line)).toList()));
  }

  private Markup next(Next next) {
    if (next.at() == null) {
      return Markup.of("No step is planned.");
    }
    String key = next.key() == null ? "" : "key " + next.key() + " ";
    return Markup.of(
        "Next: %s%s, %s%s",
        key,
        switch (next.action()) {
          case "promote" -> "becomes active";
          case "add-spare" -> "a spare is published";
          case "correct-times" -> "times in the future are corrected";
          case "disable" -> "is disabled";
          case "schedule-destroy" -> "is scheduled for destruction";
          case "destroy" -> "is destroyed";
          default -> next.action();
        },
        timeWithDistance(next.at()),
        next.blockedBy() == null ? "" : ". Blocked: " + next.blockedBy());
  }

  private Markup key(Key key, Next next, TimeLine line) {
    String state = kebab(key.state());
    boolean changes =
        key.id().equals(next.key())
            || (key.state() == KeyState.ACTIVE && next.action().equals("promote"));
    List<Markup> times =
        key.times().entrySet().stream()
            .sorted(Map.Entry.comparingByValue())
            .map(
                each ->
                    Markup.of(
                        "<span class=\"step\">%s %s</span> ",
                        each.getKey().equals("pending") ? "published" : each.getKey(),
                        time(each.getValue())))
            .toList();
    return Markup.of(
        """
        <li class="key"><div>%s <span class="tag %s">%s</span>%s</div>
        <div>%s<span class="soft">%s</span></div></li>
        """,
        key.id(),
        state,
        state.equals("pending") ? "spare" : state,
        key.compromised() && key.state() != KeyState.COMPROMISED
            ? Markup.of(" <span class=\"tag compromised\">compromised</span>")
            : Markup.NONE,
        line.draw(key, changes ? next.at() : null),
        Markup.join(times));
  }

  private Markup reencryption(@Nullable Reencryption run) {
    if (run == null) {
      return Markup.NONE;
    }
    Long remaining = run.complete() ? Long.valueOf(0) : run.remaining();
    Duration left =
        remaining == null || remaining == 0 || run.perSecond() == 0
            ? null
            : Duration.ofSeconds(Math.max(1, remaining / run.perSecond()));
    double share =
        remaining == null ? 0 : remaining == 0 ? 1 : (double) run.read() / (run.read() + remaining);
    return Markup.of(
        "<div>Re-encryption%s: %s read, %s changed, %s failed%s%s%s%s</div>",
        run.complete() ? " (done)" : "",
        run.read(),
        run.reencrypted(),
        run.failed(),
        remaining == null ? "" : ", %s remaining".formatted(remaining),
        left == null ? "" : ", %s per second, about %s left".formatted(run.perSecond(), text(left)),
        run.problem() == null ? "" : ". " + run.problem(),
        TimeLine.share(share, 1, left));
  }

  private Markup secret(String name, SecretDescriptor secret) {
    return Markup.of(
        "<li><div class=\"box\"><h3>%s</h3> <span class=\"soft\">%s, version %s%s, confirmed"
            + " %s</span>%s</div></li>\n",
        name,
        secret.reference(),
        secret.version(),
        secret.stale() ? ", stale" : "",
        timeWithDistance(secret.times().get("confirmed")),
        lease(secret.lease()));
  }

  private Markup lease(@Nullable Lease lease) {
    if (lease == null) {
      return Markup.NONE;
    }
    Instant ends = lease.times().getOrDefault("ends", now);
    Instant start = lease.times().getOrDefault("renewed", lease.times().getOrDefault("taken", now));
    Duration left = Duration.between(now, ends);
    double share =
        (double) Math.max(0, left.toMillis())
            / Math.max(1, Duration.between(start, ends).toMillis());
    return Markup.of(
        "%s<span class=\"soft\">Lease expires %s%s</span>",
        TimeLine.share(share, 0, left.isNegative() ? null : left),
        timeWithDistance(ends),
        lease.renewable() ? ", unless it is renewed" : "");
  }

  private Markup certificate(String name, CertificateDescriptor certificate) {
    return Markup.of(
        "<li><div class=\"box\"><h3>%s</h3> %s<div class=\"soft\">Trusts %s</div></div></li>\n",
        name,
        certificate.serial() == null
            ? Markup.NONE
            : Markup.of(
                "<span class=\"soft\">%s from %s, serial %s</span><div>Expires %s, next renewal %s</div>",
                certificate.subject(),
                certificate.signedBy(),
                certificate.serial(),
                timeWithDistance(certificate.expires()),
                timeWithDistance(certificate.nextRenewal())),
        certificate.trusts().isEmpty() ? "no issuer" : String.join("; ", certificate.trusts()));
  }

  private Markup lookup(Lookup lookup) {
    return Markup.of(
        "<li><div class=\"box\">%s <span class=\"soft\">from %s%s, read %s</span></div></li>\n",
        lookup.property(),
        lookup.reference(),
        lookup.version() == null ? "" : ", version " + lookup.version(),
        time(lookup.readAt()));
  }

  private Markup commands() {
    return Stream.of(status.keysets(), status.secrets(), status.certificates())
        .flatMap(each -> each.keySet().stream())
        .findFirst()
        .map(this::commands)
        .orElse(Markup.NONE);
  }

  private Markup commands(String name) {
    return Markup.of(
        """
        <section>
        <h2>Actions</h2>
        <p>This page cannot act. With the right to do so, send a request; <code>URL</code> is the address of this page:</p>
        <p>%s</p>
        %s
        </section>
        """,
        command(request(name, "{\"action\": \"rotate\"}")),
        status.keysets().isEmpty()
            ? Markup.NONE
            : Markup.of(
                "<p class=\"soft\">Actions: %s. Those on one key take its ID as <code>\"key\"</code>, and forget takes a name as <code>\"data\"</code>.</p>",
                String.join(
                    ", ", Arrays.stream(KeyAction.values()).map(KeyAction::text).toList())));
  }

  private Markup timeWithDistance(@Nullable Instant time) {
    if (time == null) {
      return Markup.NONE;
    }
    Duration distance = Duration.between(now, time);
    return Markup.of(
        distance.isNegative() ? "%s (%s ago)" : "%s (in %s)", time(time), text(distance.abs()));
  }

  /** The day is enough, unless it is a matter of hours. */
  private Markup time(Instant time) {
    boolean isNear = Duration.between(now, time).abs().toDays() < 2;
    return Markup.of(
        "<time datetime=\"%s\">%s</time>",
        time.truncatedTo(ChronoUnit.SECONDS), (isNear ? TIME : DAY).format(time));
  }

  /** To the two largest units, such as {@code 52d} and {@code 3h20m}. */
  private static String text(Duration duration) {
    return DurationText.of(
        duration.truncatedTo(
            duration.toDays() > 1
                ? ChronoUnit.DAYS
                : duration.toHours() > 0 ? ChronoUnit.MINUTES : ChronoUnit.SECONDS));
  }

  private static String kebab(KeyState state) {
    return state.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
