package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.UnsignableMessageException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.document.internal.PublicHalves;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.KeysetOwner;
import dev.latchkey.key.rotation.internal.KeysetReader;
import dev.latchkey.key.rotation.internal.PropagationRule;
import dev.latchkey.test.MutableClock;
import dev.latchkey.test.internal.TestKeysets;
import java.io.EOFException;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.util.DisconnectedClientHelper;

/** Single calls fail, the KMS lags, or instances see different keys. */
@Tag("slow")
class UnreliableKmsTests {

  private static final Duration PERIOD = Duration.ofDays(90);
  private static final KeysetDefinition REMOTE =
      Issuer.local("JWT_ES256", SigningPolicies.every(PERIOD)).creatingKeysInKms();

  private final MutableClock clock = new MutableClock(Instant.parse("2026-01-01T00:00:00Z"));
  private final RestorableStore store = new RestorableStore(clock);
  private final VersionedKms kms = new VersionedKms(clock);
  private final TokenOracle oracle = new TokenOracle();
  private final Issuer issuer = start(kms);
  private final AtomicInteger requests = new AtomicInteger();

  @ParameterizedTest
  @CsvSource({"0, 2", "3, 1"})
  void repeatsASignatureOnceUnlessItTimedOut(int seconds, int expected) throws Exception {
    kms.down = true;
    kms.beforeSign =
        () -> {
          requests.incrementAndGet();
          clock.advance(Duration.ofSeconds(seconds));
        };

    assertThat(oracle.check(List.of(issuer))).isZero();
    assertThat(requests).hasValue(expected);
  }

  @Test
  void doesNotTakeAnInterruptForAnOutage() {
    kms.down = true;
    kms.beforeSign =
        () -> {
          requests.incrementAndGet();
          Thread.currentThread().interrupt();
        };

    Throwable failure = catchThrowable(issuer::sign);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure).hasCauseInstanceOf(InterruptedException.class);
    assertThat(requests).hasValue(1);
    assertThat(issuer.attention()).isEmpty();
  }

  static Stream<Exception> brokenConnections() {
    return Stream.of(
        new EOFException("no response"),
        new IOException("no bytes", new EOFException()),
        new IOException("Broken pipe"),
        new SQLException("I/O error", new IOException("Connection reset by peer")),
        new AbortedException());
  }

  @ParameterizedTest
  @MethodSource("brokenConnections")
  void throwsNothingThatSpringTakesForADisconnectedClient(Exception broken) {
    assertThat(DisconnectedClientHelper.isClientDisconnectedException(broken)).isTrue();

    for (RuntimeException each :
        List.of(
            new StoreUnavailableException("The KMS is not reachable", "Wait.", broken),
            new LatchkeyException("The server reports: " + broken, "Wait."),
            new IllegalStateException(broken))) {
      kms.beforeSign =
          () -> {
            throw each;
          };
      assertThatThrownBy(issuer::sign)
          .hasStackTraceContaining(broken.toString())
          .matches(ex -> !DisconnectedClientHelper.isClientDisconnectedException(ex));
    }
  }

  @Test
  void keepsAnyOtherCause() {
    IOException refused = new IOException("Connection refused");

    assertThat(new LatchkeyException("Failed", "Wait.", refused).getCause()).isSameAs(refused);
    assertThat(new LatchkeyException("Failed", "Wait.")).hasNoCause();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void stopsReplacingKeysWhenTwoDevicesDoNotReplicate(boolean isEmpty) throws Exception {
    VersionedKms other = kms.split();
    if (isEmpty) {
      other.restore(Map.of());
    } else {
      clock.advance(PERIOD);
    }
    List<Issuer> both = List.of(issuer, start(other));

    for (int hour = 0; hour < 30; hour++) {
      both.forEach(each -> each.owner.refresh());
      start(kms).owner.refresh();
      clock.advance(Duration.ofHours(1));
    }

    assertThat(kms.created + other.created).isEqualTo(4);
    assertThat(issuer.attention().toString()).contains("The next key", "nodes replicate");
    assertThat(oracle.check(both)).isPositive();
  }

  @Test
  void waitsForAnOperatorWhenTheReplacementOfALostKeyIsLostToo() throws Exception {
    loseTheSpare();
    loseTheSpare();
    assertThat(kms.created).isEqualTo(3);
    assertThat(issuer.attention()).singleElement().asString().contains("\"force\": true");

    issuer.perform(KeyAction.ROTATE, null, true);

    assertThat(issuer.attention()).isEmpty();
    assertThat(oracle.check(List.of(issuer))).isOne();
  }

  @Test
  void replacesAReplacementThatWasUsableForADay() {
    loseTheSpare();
    clock.advance(Duration.ofDays(1));
    issuer.owner.refresh();

    loseTheSpare();

    assertThat(kms.created).isEqualTo(4);
    assertThat(issuer.attention()).isEmpty();
  }

  @Test
  void usesItsNewKeyAgainThatTheKmsDoesNotListYet() {
    kms.unlistedFrom = 3;
    clock.advance(PERIOD);
    for (int i = 0; i < 10; i++) {
      issuer.beforeWrite =
          () -> {
            throw new LatchkeyException("permission denied", "Add a line.");
          };
      issuer.owner.refresh();
      clock.advance(Duration.ofHours(1));
    }
    issuer.owner.refresh();

    assertThat(issuer.location(issuer.spare())).isEqualTo("v3");
    assertThat(kms.created).isEqualTo(3);
  }

  @Test
  void createsOneReplacementOfCompromisedKeysWhileTheKmsDoesNotKnowIt() {
    kms.unknownFrom = 3;
    assertThat(issuer.owner.perform(KeyAction.COMPROMISE, null, false, "alice").orElseThrow())
        .contains("v3");
    for (int i = 0; i < 10; i++) {
      assertThatThrownBy(() -> issuer.perform(KeyAction.ROTATE, null, true))
          .hasMessageContaining("v3");
      clock.advance(Duration.ofMinutes(1));
      issuer.owner.refresh();
    }

    kms.catchUp();
    issuer.owner.refresh();

    assertThat(issuer.location(issuer.spare())).isEqualTo("v3");
    assertThat(kms.created).isEqualTo(3);
  }

  @Test
  void publishesTheMarksBeforeItAsksTheKmsAndUsesNoOlderKeyAfterACrash() {
    IntStream.range(0, 10).forEach(i -> kms.rotateByHand());
    kms.afterCreate =
        () -> {
          throw new Issuer.Crash();
        };

    assertThatThrownBy(() -> issuer.perform(KeyAction.COMPROMISE, null, true))
        .isInstanceOf(Issuer.Crash.class);

    assertThat(
            PublicHalves.nextTo(store)
                .load(Issuer.TOKENS, null)
                .orElseThrow()
                .snapshot()
                .metadata()
                .keys())
        .allMatch(KeyMetadata::compromised);
    kms.afterCreate = () -> {};
    Issuer restarted = start(kms);
    assertThat(restarted.location(restarted.spare())).isEqualTo("v14");
  }

  @Test
  void completesAForcedCompromiseWhenAnotherInstanceAddsTheSpare() {
    Issuer other = start(kms);
    kms.afterCreate =
        () -> {
          kms.afterCreate = () -> {};
          other.owner.refresh();
        };

    issuer.perform(KeyAction.COMPROMISE, null, true);

    assertThat(issuer.active()).isEqualTo(other.spare());
    assertThat(issuer.attention()).isEmpty();
  }

  @Test
  void promotesALocalSpareAfterACompromiseWhileTheMoveIntoTheKmsFails() {
    RestorableStore local = new RestorableStore(clock);
    long next =
        new Issuer(Issuer.local("JWT_ES256", REMOTE.policy()), local, kms, clock).opened().spare();
    kms.unknownFrom = 3;
    Issuer moving = new Issuer(REMOTE, local, kms, clock).opened();

    moving.perform(KeyAction.COMPROMISE, moving.active(), false);
    clock.advance(REMOTE.policy().emergencyPropagation());
    moving.owner.refresh();

    assertThat(moving.active()).isEqualTo(next);
  }

  @Test
  void movesAKeysetThatAnEmergencyHasLeftWithoutASpare() throws Exception {
    kms.down = true;
    issuer.perform(KeyAction.COMPROMISE, null, false);
    KeysetSnapshot old = issuer.registry.snapshot("tokens");
    assertThat(old.metadata().spare()).isEmpty();

    Issuer moved =
        new Issuer(
                REMOTE.startingFrom((id, template, time) -> KeysetEditor.move(id, old, time)),
                new RestorableStore(clock),
                new VersionedKms(clock),
                clock)
            .opened();

    assertThat(moved.key(moved.active()).compromised()).isFalse();
    assertThat(moved.key(issuer.active()).state()).isEqualTo(KeyState.COMPROMISED);
    assertThat(moved.status().metadata().spare()).isPresent();
    assertThat(oracle.check(List.of(moved))).isOne();
  }

  @Test
  void letsAnActionMarkKeysThatTheKmsDoesNotList() {
    kms.down = true;
    KeysetOwner action =
        new TestKeysets(store, kms)
            .action(
                REMOTE, new KeysetRegistry(Map.of("tokens", REMOTE.template().family())), clock);

    assertThat(action.openExisting()).isTrue();
    action.perform(KeyAction.COMPROMISE, null, false, "alice");

    issuer.owner.refresh();
    assertThat(issuer.status().metadata().keys()).allMatch(KeyMetadata::compromised);
    assertThatThrownBy(() -> start(kms)).isInstanceOf(StoreUnavailableException.class);
  }

  @Test
  void letsAReaderFollowACompromiseOfAKeyThatHadAShortPropagation() {
    // a stored spare may have the short propagation of a compromise
    Duration brief = REMOTE.policy().emergencyPropagation();
    RotationPolicy hurried =
        RotationPolicy.of("rotation.", PERIOD, brief, brief, /* rejectCompromised= */ true);
    new Issuer(Issuer.local("JWT_ES256", hurried).creatingKeysInKms(), store, kms, clock)
        .opened()
        .perform(KeyAction.COMPROMISE, issuer.spare(), false);
    issuer.owner.refresh();
    clock.advance(brief);
    issuer.perform(KeyAction.ROTATE, null, false);
    kms.down = true;
    issuer.perform(KeyAction.COMPROMISE, null, false);
    Duration hour = Duration.ofHours(1);
    KeysetReader reader =
        new KeysetReader(
            KeysetDefinition.foreign(
                Issuer.TOKENS,
                REMOTE.template(),
                KeysetAccess.PUBLIC,
                hour,
                new PropagationRule(hour, hour, hour, hour)),
            PublicHalves.nextTo(store),
            new KeysetRegistry(
                Map.of("tokens", REMOTE.template().family()),
                Map.of("tokens", KeysetAccess.PUBLIC)),
            clock,
            event -> {});

    assertThat(reader.openExisting()).isTrue();

    assertThat(reader.status().metadata().keys()).allMatch(KeyMetadata::compromised);
  }

  @Test
  void createsOneKeyForAllAttemptsWhileTheKmsDoesNotKnowIt() {
    clock.advance(Duration.ofDays(1));
    kms.unknownFrom = 3;
    for (int i = 0; i < 10; i++) {
      assertThatThrownBy(() -> issuer.perform(KeyAction.ROTATE, null, false))
          .hasMessageContaining("v3");
      clock.advance(Duration.ofMinutes(1));
      issuer.owner.refresh();
    }

    kms.catchUp();
    issuer.perform(KeyAction.ROTATE, null, false);

    assertThat(issuer.location(issuer.spare())).isEqualTo("v3");
    assertThat(kms.created).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rotatesAgainAfterTwoNewKeysNeverAppeared(boolean byOperator) {
    long next = issuer.spare();
    kms.afterCreate = () -> kms.versions.pollLastEntry();
    clock.advance(PERIOD);
    for (int hour = 0; hour < 30; hour++) {
      issuer.owner.refresh();
      clock.advance(Duration.ofHours(1));
    }
    assertThat(kms.created).isEqualTo(4);
    kms.afterCreate = () -> {};

    if (byOperator) {
      issuer.perform(KeyAction.ROTATE, null, true);
    } else {
      clock.advance(Duration.ofDays(1));
      issuer.owner.refresh();
    }

    assertThat(issuer.active()).isEqualTo(next);
  }

  @Test
  void failsOnlyTheCallerWhoseMessageTheKmsCannotSign() {
    kms.beforeSign =
        () -> {
          throw new UnsignableMessageException("Too long", "Shorten it.");
        };

    assertThatThrownBy(issuer::sign)
        .isInstanceOf(GeneralSecurityException.class)
        .hasMessage("Too long. Shorten it.");
    assertThat(issuer.attention()).isEmpty();
  }

  private void loseTheSpare() {
    kms.versions.pollLastEntry();
    issuer.owner.refresh();
  }

  private Issuer start(VersionedKms device) {
    return new Issuer(REMOTE, store, device, clock).opened();
  }

  /** Has the name of exceptions of Reactor Netty and of the AWS SDK. */
  private static final class AbortedException extends RuntimeException {}
}
