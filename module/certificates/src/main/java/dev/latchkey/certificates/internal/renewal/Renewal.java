package dev.latchkey.certificates.internal.renewal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.certificates.CertificateEvent.CertificateExpired;
import dev.latchkey.certificates.CertificateEvent.CertificateRenewalFailed;
import dev.latchkey.certificates.CertificateEvent.CertificateRenewed;
import dev.latchkey.certificates.internal.issuing.CertificateAuthority;
import dev.latchkey.certificates.internal.issuing.CertificateRequest;
import dev.latchkey.certificates.internal.issuing.Identity;
import dev.latchkey.certificates.internal.issuing.KeyType;
import dev.latchkey.certificates.internal.issuing.SigningRequest;
import dev.latchkey.certificates.internal.issuing.X509;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Pacing;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.TimeText;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when the certificate of one bundle is renewed, and renews it. */
final class Renewal implements Followed {

  private static final Logger logger = LoggerFactory.getLogger(Renewal.class);

  /** However short a certificate's life is. */
  private static final Duration SHORTEST_USE = Duration.ofSeconds(1);

  /** A timer does not notice that the machine was suspended. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  private static final Duration URGENT_RETRY = Duration.ofSeconds(1);
  private static final Duration URGENT_RETRY_IF_REFUSED = Duration.ofSeconds(4);

  private final CertificateRequest request;
  private final CertificateAuthority authority;
  private final MountIssuers issuers;
  private final Clock clock;
  private final Consumer<Object> events;
  private final Pacing pacing = new Pacing(new SecureRandom());
  private final LastFailure problem = new LastFailure();

  private Consumer<Identity> publisher = identity -> {};
  private volatile RenewalState state;

  /**
   * The pending request. It is kept until it is signed, so that an outage does not cost a new key
   * for each attempt.
   */
  private @Nullable SigningRequest unsigned;

  /** Signed by an issuer that peers may not trust yet. */
  private @Nullable Identity waiting;

  private boolean expiryReported;

  /**
   * @param issuers those of the mount that signs
   */
  private Renewal(
      CertificateRequest request,
      CertificateAuthority authority,
      MountIssuers issuers,
      Clock clock,
      Consumer<Object> events,
      Identity first) {
    this.request = request;
    this.authority = authority;
    this.issuers = issuers;
    this.clock = clock;
    this.events = events;
    this.state = new RenewalState(first, due(first), 0, 0);
  }

  /** Requests the first certificate. */
  static Renewal open(
      CertificateRequest request,
      CertificateAuthority authority,
      MountIssuers issuers,
      Clock clock,
      Consumer<Object> events) {
    Identity first =
        new SigningRequest(request, keyType(request, authority)).submitTo(authority, clock);
    Duration ttl = request.ttl();
    if (ttl != null && first.lifetime().plusSeconds(5).compareTo(ttl) < 0) {
      logger.warn(
          "Certificate {} is valid for {} only: its role or its CA does not allow {}={}",
          request.name(),
          DurationText.of(first.lifetime().plusMillis(999).truncatedTo(ChronoUnit.SECONDS)),
          request.property("ttl"),
          DurationText.of(ttl));
    }
    return new Renewal(request, authority, issuers, clock, events, first);
  }

  private static KeyType keyType(CertificateRequest request, CertificateAuthority authority) {
    KeyType configured = request.keyType();
    return configured != null ? configured : authority.keyType(request);
  }

  synchronized void publishTo(Consumer<Identity> publisher) {
    this.publisher = publisher;
  }

  @Override
  public String description() {
    return "Certificate " + request.name();
  }

  @Override
  public synchronized Step step() {
    Identity before = state.identity();
    try {
      renewIfDue();
      pacing.succeeded();
      return new Step(min(until(state.due()), LONGEST_WAIT), !state.identity().equals(before));
    } catch (RuntimeException ex) {
      failed(ex);
      return new Step(pacing.backoff(longestBackoff(ex)), false);
    }
  }

  private void renewIfDue() {
    Identity current = state.identity();
    boolean isOrphan = isOrphan();
    if (clock
        .instant()
        .isBefore(isOrphan ? current.receivedAt().plus(SHORTEST_USE) : state.due())) {
      return;
    }
    if (waiting == null
        || !clock.instant().isBefore(waiting.lastTenth())
        || issuers.lostIssuerOf(waiting.certificate())) {
      waiting = sign();
    }
    Identity next = waiting;
    Instant from = isOrphan ? Instant.MIN : trustedByPeers(next, current);
    if (clock.instant().isBefore(from)) {
      state = new RenewalState(current, from, state.renewals(), state.failures());
      problem.solved();
    } else {
      publish(next);
    }
  }

  /** Whether the issuer of the current certificate was trusted, and has been removed or revoked. */
  boolean isOrphan() {
    return issuers.lostIssuerOf(state.identity().certificate());
  }

  /** Runs a task after each poll that finds the issuer of the current certificate removed. */
  void whenOrphaned(Runnable task) {
    issuers.listen(
        () -> {
          if (isOrphan()) {
            task.run();
          }
        },
        problem -> {});
  }

  /**
   * Returns when peers will trust the next certificate. Until peers have polled a new issuer, they
   * would reject its certificates.
   */
  private Instant trustedByPeers(Identity next, Identity current) {
    Optional<Instant> since = issuers.knowsIssuerSince(next.certificate());
    if (since.equals(issuers.knowsIssuerSince(current.certificate()))) {
      return Instant.MIN;
    }
    Instant polledByAll = since.orElse(next.receivedAt()).plus(issuers.propagation());
    return Collections.min(List.of(polledByAll, current.lastTenth(), due(next)));
  }

  /** Renews the certificate now, even if peers may not know its issuer yet. */
  synchronized void renewNow() {
    try {
      publish(sign());
    } catch (RuntimeException ex) {
      failed(ex);
      throw ex;
    }
  }

  private Identity sign() {
    KeyType type = keyType(request, authority);
    if (unsigned == null || unsigned.type() != type) {
      unsigned = new SigningRequest(request, type);
    }
    Identity signed = unsigned.submitTo(authority, clock);
    unsigned = null;
    return signed;
  }

  private void publish(Identity next) {
    Identity previous = state.identity();
    waiting = null;
    publisher.accept(next);
    state = new RenewalState(next, due(next), state.renewals() + 1, state.failures());
    expiryReported = false;
    problem.solved();
    String serial = X509.serial(next.certificate());
    logger.info(
        "{}: renewed until {} (serial {})", description(), TimeText.of(next.notAfter()), serial);
    events.accept(
        new CertificateRenewed(
            request.name(), serial, X509.serial(previous.certificate()), next.notAfter()));
  }

  private Instant due(Identity identity) {
    Duration use = pacing.jittered(identity.lifetime().multipliedBy(2).dividedBy(3));
    return identity.receivedAt().plus(use.compareTo(SHORTEST_USE) < 0 ? SHORTEST_USE : use);
  }

  private void failed(RuntimeException failure) {
    Identity current = state.identity();
    state = new RenewalState(current, state.due(), state.renewals(), state.failures() + 1);
    problem
        .failed(failure)
        .ifPresent(
            text -> {
              logger.debug(
                  "{}: renewal failed, and the certificate expires at {}: {}",
                  description(),
                  current.notAfter(),
                  text);
              events.accept(new CertificateRenewalFailed(request.name(), text));
            });
    if (!expiryReported && hasExpired()) {
      expiryReported = true;

      events.accept(new CertificateExpired(request.name(), X509.serial(current.certificate())));
    }
  }

  /** No backoff reaches into the last tenth of a certificate's life. */
  private Duration longestBackoff(RuntimeException failure) {
    Identity current = state.identity();
    Duration urgent =
        failure instanceof StoreUnavailableException ? URGENT_RETRY : URGENT_RETRY_IF_REFUSED;
    if (hasExpired()) {
      return urgent;
    }
    urgent = min(urgent, current.lifetime().dividedBy(30));
    return Collections.max(List.of(urgent, min(until(current.lastTenth()), LONGEST_WAIT)));
  }

  private Duration until(Instant time) {
    return Duration.between(clock.instant(), time);
  }

  private static Duration min(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }

  Identity identity() {
    return state.identity();
  }

  RenewalState state() {
    return state;
  }

  /**
   * The ends of the CAs in the chain of the current certificate.
   *
   * @param trusted may contain a root that the signing mount does not know
   */
  List<CaEnd> caEnds(List<X509Certificate> trusted) {
    Identity current = state.identity();
    return current.cas(trusted).stream()
        .map(ca -> CaEnd.inChain(ca, current.lifetime(), request.mount()))
        .toList();
  }

  String signer() {
    return authority.describe(request);
  }

  boolean hasExpired() {
    return until(state.identity().expiresAt()).isNegative();
  }

  @Nullable LatchkeyException problem() {
    return problem.get();
  }
}
