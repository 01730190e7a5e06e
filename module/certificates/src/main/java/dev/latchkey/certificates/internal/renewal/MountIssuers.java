package dev.latchkey.certificates.internal.renewal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.certificates.internal.issuing.CertificateAuthority;
import dev.latchkey.certificates.internal.issuing.X509;
import dev.latchkey.follow.internal.Followed;
import dev.latchkey.follow.internal.Pacing;
import dev.latchkey.follow.internal.Step;
import dev.latchkey.internal.problem.Problem;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls the issuers of one mount, for all bundles that trust it. */
public final class MountIssuers implements Followed {

  private static final Logger logger = LoggerFactory.getLogger(MountIssuers.class);

  private final String mount;
  private final String property;
  private final CertificateAuthority authority;
  private final Duration interval;
  private final Clock clock;
  private final Pacing pacing = new Pacing(new SecureRandom());
  private final LastFailure problem = new LastFailure();
  private final TrustRule rule;
  private final Set<X509Certificate> removed = ConcurrentHashMap.newKeySet();
  private final List<Runnable> afterPoll = new CopyOnWriteArrayList<>();
  private final List<Consumer<String>> afterFailure = new CopyOnWriteArrayList<>();

  /** Each trusted issuer, with the time at which this instance first saw it. */
  private volatile Map<X509Certificate, Instant> trusted = Map.of();

  private volatile List<Problem> leftOvers = List.of();
  private volatile Instant confirmedAt = Instant.EPOCH;

  private MountIssuers(
      String mount,
      String property,
      CertificateAuthority authority,
      Duration interval,
      Clock clock) {
    this.mount = mount;
    this.property = property;
    this.rule = new TrustRule(mount);
    this.authority = authority;
    this.interval = interval;
    this.clock = clock;
  }

  /**
   * Reads the issuers for the first time.
   *
   * @param property the property that names the mount, for messages
   * @throws LatchkeyException if there is none to trust
   */
  public static MountIssuers open(
      String mount,
      String property,
      CertificateAuthority authority,
      Duration interval,
      Clock clock) {
    MountIssuers issuers = new MountIssuers(mount, property, authority, interval, clock);
    issuers.read();
    if (issuers.trusted.isEmpty()) {
      throw new LatchkeyException(
          "The mount %s has no issuer that is valid and not revoked".formatted(mount),
          "Set %s to the mount of a PKI engine, or give the mount a CA: `vault write %s/root/generate/internal common_name=NAME`."
              .formatted(property, mount));
    }
    return issuers;
  }

  @Override
  public String description() {
    return "Issuers of " + mount;
  }

  @Override
  public Step step() {
    try {
      poll();
      pacing.succeeded();
      return new Step(pacing.jittered(interval), false);
    } catch (RuntimeException ex) {
      problem
          .failed(ex)
          .ifPresent(
              text -> {
                logger.debug("{}: refresh failed: {}", description(), text);
                afterFailure.forEach(each -> each.accept(text));
              });
      return new Step(pacing.backoff(interval), false);
    }
  }

  /** Reads the issuers now, and updates the bundles that trust them. */
  void poll() {
    read();
    afterPoll.forEach(Runnable::run);
  }

  private synchronized void read() {
    TrustRule.Verdict verdict = rule.apply(authority.issuers(mount, property), Instant.now());
    Instant now = clock.instant();
    Map<X509Certificate, Instant> next = new LinkedHashMap<>();
    verdict.trusted().forEach(each -> next.put(each, trusted.getOrDefault(each, now)));
    trusted.keySet().stream().filter(each -> !next.containsKey(each)).forEach(removed::add);
    trusted = next;
    leftOvers = verdict.problems();
    confirmedAt = now;
    problem.solved();
  }

  void listen(Runnable polled, Consumer<String> failed) {
    afterPoll.add(polled);
    afterFailure.add(failed);
  }

  Set<X509Certificate> trusted() {
    return trusted.keySet();
  }

  /** When the mount has no trusted issuer any more; empty if it has none now. */
  Optional<CaEnd> end() {
    return trusted().stream()
        .max(Comparator.comparing(X509::end))
        .map(last -> CaEnd.trusted(last, mount));
  }

  /** Lists the problems of the issuers that were read last, each with its fix. */
  List<Problem> findings() {
    if (!trusted.isEmpty()) {
      return leftOvers;
    }
    Problem none =
        CaEnd.KIND
            .of("it trusts no issuer of %s, and rejects its peers", mount)
            .act("Add a CA to that mount.");
    return Stream.concat(Stream.of(none), leftOvers.stream()).toList();
  }

  /** Since when this instance knows the issuer of a certificate; empty if it is not trusted. */
  Optional<Instant> knowsIssuerSince(X509Certificate certificate) {
    return trusted.entrySet().stream()
        .filter(each -> X509.isSignedBy(certificate, each.getKey()))
        .map(Map.Entry::getValue)
        .min(Comparator.naturalOrder());
  }

  /** Whether the issuer of a certificate was trusted, and no longer is. */
  boolean lostIssuerOf(X509Certificate certificate) {
    return removed.stream().anyMatch(each -> X509.isSignedBy(certificate, each))
        && knowsIssuerSince(certificate).isEmpty();
  }

  /** The time in which every instance that polls as often as this one notices a new issuer. */
  Duration propagation() {
    return interval.multipliedBy(2);
  }

  Instant confirmedAt() {
    return confirmedAt;
  }

  @Nullable LatchkeyException problem() {
    return problem.get();
  }
}
