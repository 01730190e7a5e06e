package dev.latchkey.certificates.internal.renewal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.certificates.CertificateEvent.CertificateExpired;
import dev.latchkey.certificates.CertificateEvent.CertificateRenewalFailed;
import dev.latchkey.certificates.CertificateEvent.CertificateRenewed;
import dev.latchkey.certificates.internal.issuing.CertificateAuthority;
import dev.latchkey.certificates.internal.issuing.CertificateRequest;
import dev.latchkey.certificates.internal.issuing.CertificateRequest.Names;
import dev.latchkey.certificates.internal.issuing.DevelopmentCa;
import dev.latchkey.certificates.internal.issuing.Identity;
import dev.latchkey.certificates.internal.issuing.KeyType;
import dev.latchkey.certificates.internal.issuing.X509;
import dev.latchkey.internal.TimeText;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.test.MutableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.SslOptions;

/** The schedule, on a clock that the test moves by the delays that each step asks for. */
class RenewalTests {

  private static final Duration POLL = Duration.ofMinutes(1);

  private final MutableClock clock = new MutableClock(Instant.now());
  private final Authority authority = new Authority();
  private final MountIssuers issuers = MountIssuers.open("pki", "mount", authority, POLL, clock);
  private final List<Object> events = new ArrayList<>();
  private final List<Identity> published = new ArrayList<>();

  private Renewal open(Duration ttl) {
    Renewal renewal =
        Renewal.open(
            new CertificateRequest(
                "web",
                "pki",
                null,
                new Names("localhost", List.of(), List.of(), List.of()),
                ttl,
                null),
            authority,
            issuers,
            clock,
            events::add);
    renewal.publishTo(published::add);
    return renewal;
  }

  /**
   * Takes steps until the certificate is renewed or a time is reached, and returns the last delay.
   */
  private Duration stepUntil(Renewal renewal, Instant end) {
    int before = published.size();
    Duration delay = renewal.step().next();
    while (published.size() == before && clock.instant().isBefore(end)) {
      assertThat(delay).isPositive();
      clock.advance(delay);
      delay = renewal.step().next();
    }
    return delay;
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT0S", "PT12H", "P30D"})
  void renewsAtTwoThirdsWithJitterWhateverTheClocksDifferBy(Duration ahead) {
    clock.advance(ahead);
    Renewal renewal = open(Duration.ofHours(24));
    Set<Duration> uses = new HashSet<>();

    for (int i = 0; i < 3; i++) {
      Instant received = clock.instant();
      stepUntil(renewal, Instant.MAX);
      uses.add(Duration.between(received, clock.instant()));
    }

    assertThat(uses)
        .hasSize(3)
        .allSatisfy(
            use -> assertThat(use).isBetween(Duration.ofMinutes(767), Duration.ofHours(16)));
  }

  @Test
  void asksAtMostOnceASecondForTheShortestLife() {
    clock.advance(Duration.ofDays(1)); // so that the authority's time counts
    authority.lifeLeft = Duration.ofMillis(50);
    Renewal renewal = open(Duration.ofHours(1));
    Instant began = clock.instant();

    for (int i = 0; i < 5; i++) {
      stepUntil(renewal, Instant.MAX);
    }

    assertThat(Duration.between(began, clock.instant())).isEqualTo(Duration.ofSeconds(5));
  }

  @Test
  void keepsTheCertificateDuringAnOutageAndRetriesEachSecondInItsLastTenth() {
    Renewal renewal = open(Duration.ofHours(1));
    Identity first = renewal.identity();
    authority.down = true;

    stepUntil(renewal, first.lastTenth());
    assertThat(authority.requests).as("backs off before").isLessThan(60);
    assertThat(clock.instant()).isBefore(first.lastTenth().plusSeconds(1));
    assertThat(renewal.step().next()).isLessThanOrEqualTo(Duration.ofSeconds(1));
    assertThat(stepUntil(renewal, first.expiresAt().plusSeconds(9)))
        .isBetween(Duration.ofMillis(800), Duration.ofSeconds(1));
    assertThat(renewal.identity()).isSameAs(first);
    assertThat(renewal.problem()).hasMessageContaining("sealed");

    authority.down = false;
    renewal.step();

    assertThat(renewal.problem()).isNull();
    assertThat(events)
        .hasExactlyElementsOfTypes(
            CertificateRenewalFailed.class, CertificateExpired.class, CertificateRenewed.class);
  }

  @Test
  void tellsWhenAnOutageEndsTheCertificate() {
    Renewal renewal = open(Duration.ofHours(1));
    Identity first = renewal.identity();
    ManagedBundle bundle =
        new ManagedBundle(
            new CertificateDefinition("web", null, Map.of(), List.of(), SslOptions.NONE),
            List.of(issuers),
            renewal,
            events::add);
    ProblemList problems =
        new ProblemList(List.<ProblemSource>of(bundle::problems), UnaryOperator.identity());
    String end = TimeText.of(first.notAfter());
    authority.down = true;

    stepUntil(renewal, first.lastTenth());
    assertThat(problems.current())
        .singleElement()
        .extracting(Problem::text)
        .asString()
        .contains("Certificate web expires at " + end, "restarts should wait");

    stepUntil(renewal, first.expiresAt().plusSeconds(9));
    assertThat(problems.current())
        .map(Problem::text)
        .satisfiesExactly(
            it ->
                assertThat(it)
                    .contains(
                        "expired at " + end, "outage that prevents its renewal: It is sealed"),
            it -> assertThat(it).contains("Certificate web expired at " + end));
  }

  @Test
  void usesANewIssuerOnlyAfterPeersHadTimeToPollIt() {
    Renewal renewal = open(Duration.ofHours(24));
    clock.advance(Duration.ofHours(16));
    authority.cas.add(0, DevelopmentCa.create("Next"));
    issuers.poll();
    Instant seen = clock.instant();

    stepUntil(renewal, Instant.MAX);

    assertThat(clock.instant()).isEqualTo(seen.plus(POLL.multipliedBy(2)));
    assertThat(renewal.identity().certificate().getIssuerX500Principal().getName())
        .isEqualTo("CN=Next");
    assertThat(authority.requests).isEqualTo(2);
  }

  @Test
  void neverPublishesACertificateOfAnotherKey() {
    Renewal renewal = open(Duration.ofHours(1));
    authority.repeats = true;

    assertThatThrownBy(renewal::renewNow).hasMessageContaining("a certificate for another key");
    assertThat(published).isEmpty();
  }

  @Test
  void neverPublishesAnExpiredCertificate() {
    Renewal renewal = open(Duration.ofHours(1));
    authority.lifeLeft = Duration.ofSeconds(-1);

    assertThatThrownBy(renewal::renewNow).hasMessageContaining("has expired");
    assertThat(published).isEmpty();
  }

  /** Signs with the first of its CAs, and can misbehave. */
  private static final class Authority implements CertificateAuthority {

    final List<DevelopmentCa> cas = new ArrayList<>(List.of(DevelopmentCa.create("First")));
    boolean down;
    boolean repeats;
    @Nullable Duration lifeLeft;
    int requests;
    private @Nullable Signed last;

    @Override
    public Signed sign(CertificateRequest request, byte[] csr) {
      requests++;
      if (down) {
        throw new StoreUnavailableException("It is sealed", "Unseal it.");
      }
      if (!repeats) {
        last = cas.get(0).sign(request, csr);
      }
      return lifeLeft == null
          ? last
          : new Signed(last.chain(), X509.end(last.chain().get(0)).minus(lifeLeft));
    }

    @Override
    public KeyType keyType(CertificateRequest request) {
      return KeyType.EC_256;
    }

    @Override
    public List<Issuer> issuers(String mount, String property) {
      return cas.stream().flatMap(each -> each.issuers(mount, property).stream()).toList();
    }

    @Override
    public String describe(CertificateRequest request) {
      return "the test's CA";
    }
  }
}
