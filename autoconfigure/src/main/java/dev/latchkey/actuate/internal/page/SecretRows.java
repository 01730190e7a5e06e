package dev.latchkey.actuate.internal.page;

import dev.latchkey.actuate.CertificateDescriptor;
import dev.latchkey.actuate.RotationDescriptor.HiddenReference;
import dev.latchkey.actuate.RotationDescriptor.Lookup;
import dev.latchkey.actuate.SecretDescriptor;
import dev.latchkey.actuate.SecretDescriptor.Lease;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Request;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Draws the rows of secrets, certificates and references. */
record SecretRows(PageText text) {

  Markup secret(String name, SecretDescriptor secret, Optional<Problem> worst) {
    Instant confirmed = secret.times().getOrDefault("confirmed", text.now());
    Lease lease = secret.lease();
    return PageRow.of(
        name,
        secret.kind(),
        List.of(
            PageRow.cell("Version " + secret.version(), secret.stale() ? "stale" : ""),
            lease == null
                ? PageRow.cell("Follows the store", Markup.of("confirmed %s", text.age(confirmed)))
                : lease(lease, secret.problem() != null),
            PageRow.cell(secret.reference()),
            PageRow.state(worst, secret.problem() == null && !secret.stale())),
        Markup.of(
            "%s%s%s",
            times("This version", secret.times()),
            lease == null ? Markup.NONE : times("Its lease", lease.times()),
            command(name, worst, "Read it now", "A leased secret gets a new lease.")),
        /* isOpen= */ false);
  }

  private Markup times(String subject, Map<String, Instant> times) {
    List<Markup> all = new ArrayList<>();
    times.forEach((event, time) -> all.add(Markup.of("%s %s", event, text.time(time))));
    return Markup.of("<p>%s: %s</p>", subject, Markup.each("<span class=\"step\">%s</span> ", all));
  }

  private Markup lease(Lease lease, boolean fails) {
    Instant now = text.now();
    Instant ends = lease.times().getOrDefault("ends", now);
    Instant start = lease.times().getOrDefault("renewed", lease.times().getOrDefault("taken", now));
    Duration left = Duration.between(now, ends);
    double share =
        (double) Math.max(0, left.toMillis())
            / Math.max(1, Duration.between(start, ends).toMillis());
    return PageRow.cell(
        end(ends, fails),
        Markup.of(
            "%s%s",
            TimeLine.share(fails ? "halted" : "active", share, 0, left.isNegative() ? null : left),
            !ends.isAfter(now)
                ? "not renewed"
                : lease.renewable() ? "unless it is renewed" : "not renewable"));
  }

  /** Draws the end of a lease or certificate, in color once it has passed or its renewal fails. */
  private Markup end(Instant end, boolean renewalFails) {
    if (!end.isAfter(text.now())) {
      return PageRow.colored("critical", Markup.of("Expired %s", text.distance(end)));
    }
    Markup expires = Markup.of("Expires %s", text.distance(end));
    return renewalFails ? PageRow.colored("warning", expires) : expires;
  }

  Markup certificate(String name, CertificateDescriptor certificate, Optional<Problem> worst) {
    Instant expires = certificate.expires();
    Instant renewal = certificate.nextRenewal();
    Markup state = PageRow.state(worst, certificate.problems().isEmpty());
    Markup trusts =
        Markup.of(
            "<p>Trusts %s</p>",
            certificate.trusts().isEmpty() ? "no issuer" : String.join("; ", certificate.trusts()));
    if (expires == null || renewal == null) {
      List<Markup> cells =
          List.of(
              PageRow.cell("Only trusts"),
              PageRow.cell(""),
              PageRow.cell(PageText.count(certificate.trusts().size(), "issuer")),
              state);
      return PageRow.of(name, "", cells, trusts, /* isOpen= */ false);
    }
    return PageRow.of(
        name,
        Objects.toString(certificate.keyType(), ""),
        List.of(
            PageRow.cell(end(expires, !renewal.isAfter(text.now()))),
            PageRow.cell(
                renewal.isAfter(text.now())
                    ? Markup.of("Renews %s", text.distance(renewal))
                    : PageRow.colored("warning", "Renewal is due")),
            PageRow.cell(Objects.toString(certificate.subject(), "")),
            state),
        Markup.of(
            "<p>Serial %s from %s. Expires %s, next renewal %s</p>%s%s%s",
            certificate.serial(),
            certificate.signedBy(),
            text.time(expires),
            text.time(renewal),
            certificate.issuer() == null
                ? ""
                : Markup.of("<p>Signed by %s</p>", certificate.issuer()),
            trusts,
            command(name, worst, "Renew it now", "Only this instance gets a new certificate.")),
        /* isOpen= */ false);
  }

  private Markup command(String name, Optional<Problem> worst, String title, String effect) {
    return worst.isPresent() && text.commands().reachInstance()
        ? Markup.of(
            "<ul><li class=\"action\"><b>%s.</b> %s<br>%s</li>\n</ul>",
            title, effect, text.request(name, Request.rotate()))
        : Markup.NONE;
  }

  Markup lookup(Lookup lookup) {
    return PageRow.line(
        lookup.property(),
        PageRow.cell(
            lookup.version() == null ? "" : "Version " + lookup.version(),
            Stream.ofNullable(lookup.changedAt())
                .map(it -> Markup.of("changed %s", text.age(it)))
                .toArray()),
        PageRow.cell(Markup.of("Read %s", text.age(lookup.readAt()))),
        PageRow.cell(lookup.reference()));
  }

  static Markup hidden(HiddenReference it) {
    return PageRow.line(
        it.property(),
        Markup.of(
            " <span class=\"wide\">%s competes with %s <small>%s.</small></span>",
            it.hiddenBy(), it.reference(), it.advice()),
        PageRow.cell("Value: " + it.comparison()));
  }
}
