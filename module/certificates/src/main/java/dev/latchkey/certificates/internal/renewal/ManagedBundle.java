package dev.latchkey.certificates.internal.renewal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.actuate.CertificateDescriptor;
import dev.latchkey.certificates.CertificateEvent.TrustChanged;
import dev.latchkey.certificates.CertificateEvent.TrustRefreshFailed;
import dev.latchkey.certificates.internal.bundle.LiveBundle;
import dev.latchkey.certificates.internal.issuing.Identity;
import dev.latchkey.certificates.internal.issuing.X509;
import dev.latchkey.internal.problem.Expiry;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts the newest certificate and the newest issuers into one bundle, whichever changes. */
final class ManagedBundle {

  private static final ProblemKind CERTIFICATE_REJECTED =
      ProblemKind.critical("certificate-rejected");
  private static final ProblemKind RENEWAL_FAILED = ProblemKind.warning("renewal-failed");
  private static final ProblemKind REFRESH_FAILED = ProblemKind.warning("refresh-failed");

  private static final ProblemKind CERTIFICATE_OUTDATED =
      ProblemKind.warning("certificate-outdated");

  private static final Logger logger = LoggerFactory.getLogger(ManagedBundle.class);

  private final String name;
  private final List<MountIssuers> mounts;
  private final @Nullable Renewal renewal;
  private final Consumer<Object> events;
  private final LiveBundle bundle;
  private @Nullable Identity identity;
  private volatile List<X509Certificate> trusted;

  /**
   * @param mounts those whose issuers the bundle trusts
   * @param renewal null for a bundle that only trusts
   */
  ManagedBundle(
      CertificateDefinition definition,
      List<MountIssuers> mounts,
      @Nullable Renewal renewal,
      Consumer<Object> events) {
    this.name = definition.name();
    this.mounts = mounts;
    this.renewal = renewal;
    this.events = events;
    this.identity = renewal == null ? null : renewal.identity();
    this.trusted = issuers(mounts);
    this.bundle = new LiveBundle(name, definition.options(), identity, trusted);
  }

  /** Updates the bundle from now on. */
  void connect() {
    mounts.forEach(
        each ->
            each.listen(
                this::polled, problem -> events.accept(new TrustRefreshFailed(name, problem))));
    if (renewal != null) {
      renewal.publishTo(this::renewed);
    }
  }

  private static List<X509Certificate> issuers(List<MountIssuers> mounts) {
    return mounts.stream().flatMap(each -> each.trusted().stream()).distinct().toList();
  }

  private synchronized void renewed(Identity next) {
    bundle.update(next, trusted);
    identity = next;
  }

  /** A listener may renew the certificate, so the event is published without the lock. */
  private void polled() {
    trustNewest().ifPresent(events);
  }

  private synchronized Optional<TrustChanged> trustNewest() {
    List<X509Certificate> next = issuers(mounts);
    TrustChanged change = new TrustChanged(name, without(next, trusted), without(trusted, next));
    if (change.added().isEmpty() && change.removed().isEmpty()) {
      bundle.catchUp();
      return Optional.empty();
    }
    bundle.update(identity, next);
    trusted = next;
    logger.info(
        "Certificate {}: trusted issuers changed: added {}, removed {}",
        name,
        change.added(),
        change.removed());
    return Optional.of(change);
  }

  private static List<String> without(List<X509Certificate> all, List<X509Certificate> others) {
    return all.stream().filter(each -> !others.contains(each)).map(X509::describe).toList();
  }

  /** Reads the issuers, and renews the certificate. */
  void rotate() {
    try {
      mounts.forEach(MountIssuers::poll);
    } catch (LatchkeyException ex) {
      if (renewal == null || ex instanceof StoreUnavailableException) {
        throw ex;
      }
      // a mount that is only trusted must not keep an operator from replacing a key
      logger.warn("Certificate {}: {}", name, ex.getMessage());
    }
    if (renewal != null) {
      renewal.renewNow();
    }
  }

  LiveBundle bundle() {
    return bundle;
  }

  CertificateDescriptor status() {
    List<String> problems = problems().stream().map(Problem::text).toList();
    List<String> trusts = trusted.stream().map(X509::describe).toList();
    Instant confirmed =
        mounts.stream().map(MountIssuers::confirmedAt).min(Comparator.naturalOrder()).orElseThrow();
    if (renewal == null) {
      return CertificateDescriptor.ofTrustOnly(trusts, confirmed, problems);
    }
    RenewalState state = renewal.state();
    Identity own = state.identity();
    return new CertificateDescriptor(
        X509.subject(own.certificate()),
        X509.serial(own.certificate()),
        own.type().toString(),
        renewal.signer(),
        own.notAfter(),
        state.due().truncatedTo(ChronoUnit.SECONDS),
        trusts,
        confirmed,
        problems,
        own.cas().stream().findFirst().map(X509::describe).orElse(null));
  }

  /** The CAs of its chain, and the last one of each trusted mount. */
  List<CaEnd> caEnds() {
    Map<X509Certificate, CaEnd> ends = new LinkedHashMap<>();
    Stream.concat(
            Stream.ofNullable(renewal).flatMap(each -> each.caEnds(trusted).stream()),
            mounts.stream().flatMap(each -> each.end().stream()))
        .forEach(each -> ends.putIfAbsent(each.ca(), each));
    return List.copyOf(ends.values());
  }

  /**
   * Lists the problems that no failed request reports. It goes by the machine's clock, as TLS does.
   */
  private List<Problem> warnings() {
    Instant now = Instant.now();
    List<Problem> warnings = new ArrayList<>();
    caEnds().stream().filter(end -> end.isNear(now)).forEach(end -> warnings.add(end.problem(now)));
    Optional.ofNullable(renewal)
        .map(each -> each.identity().warning())
        .map(CaEnd.KIND::described)
        .ifPresent(warnings::add);
    mounts.forEach(each -> warnings.addAll(each.findings()));
    return warnings;
  }

  List<Problem> problems() {
    List<Problem> problems = new ArrayList<>();
    if (renewal != null) {
      Expiry expiry =
          new Expiry("Certificate " + name, renewal.identity().notAfter(), renewal.hasExpired());
      LatchkeyException cause = renewal.problem();
      Problem failure =
          cause == null ? null : RENEWAL_FAILED.of("renewal failed").because(cause).ending(expiry);
      if (expiry.hasPassed()) {
        problems.add(
            CERTIFICATE_REJECTED
                .of("expired at %s, and peers reject it", expiry.at())
                .with(Problem.remedyAfterExpiry(failure)));
      }
      if (failure != null) {
        problems.add(failure);
      }
    }
    if (renewal != null && renewal.isOrphan()) {
      problems.add(
          CERTIFICATE_REJECTED
              .of("its issuer is no longer trusted, and peers reject it")
              .act("Make its role use a valid issuer."));
    }
    mounts.stream()
        .map(MountIssuers::problem)
        .filter(Objects::nonNull)
        .map(
            each ->
                REFRESH_FAILED
                    .unlessWarnedBy(each.action())
                    .of("its trusted issuers may be outdated")
                    .because(each))
        .forEach(problems::add);
    problems.addAll(warnings());
    if (bundle.hasFailedHandler()) {
      problems.add(
          CERTIFICATE_OUTDATED
              .of("an update handler failed, so its consumer may use an earlier certificate")
              .act("Correct the handler that the log names, or restart the instance."));
    }
    return problems;
  }
}
