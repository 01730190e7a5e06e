package dev.latchkey.key.rotation.internal;

import static dev.latchkey.key.rotation.internal.ChoreFixture.perform;
import static dev.latchkey.key.rotation.internal.ChoreFixture.retire;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.rotation.KeyAction;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the failure of one chore means for the others. */
class FailingChoreTests {

  private final ChoreFixture backend = new ChoreFixture();
  private final KeysetOwner owner = backend.inKms();

  static Stream<RuntimeException> failures() {
    return Stream.of(
        new LatchkeyException("create is denied", "Allow it."),
        outage(),
        new IllegalStateException("of the application's own KMS client"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  void rewrapsAndDestroysLikeAHealthyTwinWhileTheRotationFails(RuntimeException failure) {
    ChoreFixture healthy = new ChoreFixture();

    assertThat(afterAnHour(backend, owner, () -> backend.fail("create", failure)))
        .isEqualTo(afterAnHour(healthy, healthy.inKms(), () -> {}))
        .containsExactly(true, new KekVersion("test", "orders", "2"));
  }

  private static List<Object> afterAnHour(ChoreFixture backend, KeysetOwner owner, Runnable fault) {
    long key = backend.beginToDestroy(owner);
    backend.makeRotationDue();
    fault.run();
    for (int minute = 0; minute < 60; minute++) {
      Throwable thrown = catchThrowable(owner::refresh);
      assertThat(Stream.ofNullable(thrown)).allMatch(IllegalStateException.class::isInstance);
      backend.kekVersion = 2;
      backend.clock.advance(Duration.ofMinutes(1));
    }
    return List.of(owner.status().metadata().isErased(key), owner.status().wrapping().document());
  }

  @Test
  void saysDoNotRestartWhenTheWrappingKeyIsDisabledWhileTheRotationFails() {
    backend.makeRotationDue();
    backend.deny("create", "version", "wrap", "unwrap");

    refreshForAnHour();

    assertThat(owner.status().problem()).contains("DO NOT RESTART", "create is denied");
  }

  @Test
  void reportsTheFirstFailureOnce() {
    KeysetOwner other = backend.inKms();
    perform(other, KeyAction.COMPROMISE, retire(other));
    backend.makeRotationDue();
    backend.deny("create", "closing");
    backend.requests.clear();

    owner.refresh();

    assertThat(backend.requests).containsSubsequence("create", "closing");
    assertThat(owner.status().problem()).contains("create is denied").doesNotContain("closing");
    assertThat(owner.status().counts().failures()).isOne();
  }

  @Test
  void keepsTheFailureWhenALaterWriteConflicts() {
    owner.refresh();
    backend.makeRotationDue();
    backend.kekVersion = 2;
    backend.deny("create");
    backend.fail("save keyset", new WriteConflictException("orders", 1));

    owner.refresh();

    assertThat(owner.status().problem()).contains("create is denied");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stopsWhenAWriteConflictsOrFindsTheKeysetGone(boolean isGone) {
    backend.beginToDestroy(owner);
    backend.makeRotationDue();
    backend.before.put(
        "save keyset",
        () -> {
          backend.keysetIsGone = isGone;
          throw new WriteConflictException("orders", 1);
        });
    backend.requests.clear();

    owner.refresh();

    assertThat(backend.requests).containsOnlyOnce("save keyset").doesNotContain("destroy");
    assertThat(owner.status().frozen()).isEqualTo(isGone);
    assertThat(owner.status().counts().failures()).isEqualTo(isGone ? 1 : 0);
  }

  @Test
  void endsNoKeyWhenTheCheckOfTheKmsHasFailed() {
    backend.beginToDestroy(owner);
    RuntimeException failure = new IllegalStateException();
    backend.fail("list", failure);
    backend.requests.clear();

    assertThatThrownBy(owner::refresh).isSameAs(failure);

    assertThat(backend.requests).doesNotContain("destroy", "save keyset");
  }

  @Test
  void addsOneRequestInFiveMinutesWhileTheKmsIsUnavailable() {
    perform(owner, KeyAction.COMPROMISE, retire(owner));
    backend.makeRotationDue();
    Stream.of("create", "version", "wrap", "unwrap", "closing")
        .forEach(request -> backend.fail(request, outage()));

    refreshForAnHour();

    assertThat(Collections.frequency(backend.requests, "create")).isEqualTo(60);
    assertThat(Collections.frequency(backend.requests, "version")).isBetween(1, 12);
    assertThat(backend.requests).doesNotContain("wrap", "unwrap", "closing");
  }

  @Test
  void asksOnceInEachRefreshWhyTheKmsRefusesToWrap() {
    backend.makeRotationDue();
    backend.deny("version", "wrap", "unwrap");

    refreshForAnHour();

    assertThat(
            Stream.of("version", "wrap", "unwrap")
                .map(request -> Collections.frequency(backend.requests, request)))
        .containsOnly(60);
  }

  @Test
  void checksThatTheKeysetOpensWhenTheOutageOfAStepEnds() {
    owner.refresh();
    backend.makeRotationDue();
    backend.fail("create", outage());
    owner.refresh();
    backend.before.clear();
    backend.requests.clear();

    owner.refresh();

    assertThat(backend.requests).containsSubsequence("save keyset", "version", "unwrap");
  }

  @Test
  void confirmsTheKeysByTheReadAlone() {
    backend.makeRotationDue();
    backend.deny("create");
    assertThat(owner.confirmKeys()).isTrue();
    assertThat(owner.status().problem()).isNotNull();

    backend.fail("load keyset", outage());
    assertThat(owner.confirmKeys()).isFalse();

    backend.before.clear();
    backend.keysetIsGone = true;
    assertThat(owner.confirmKeys()).isFalse();
  }

  @Test
  void stopsAfterAFailureWhileTheApplicationShutsDown() {
    Chores chores = new Chores(() -> false);
    Thread.currentThread().interrupt();
    try {
      assertThat(chores.run(() -> {})).isTrue();
      chores.run(
          () -> {
            throw outage();
          });
      assertThat(chores.run(() -> {})).isFalse();
    } finally {
      var _ = Thread.interrupted();
    }
  }

  @Test
  void takesOnlyAConflictForTheWriteOfAnotherInstance() {
    Chores chores = new Chores(() -> false);

    chores.run(
        () -> {
          throw outage();
        });
    assertThat(chores.wereOvertaken()).isFalse();

    chores.run(
        () -> {
          throw new WriteConflictException("orders", 1);
        });
    assertThat(chores.wereOvertaken()).isTrue();
  }

  private void refreshForAnHour() {
    backend.requests.clear();
    for (int minute = 0; minute < 60; minute++) {
      owner.refresh();
      backend.clock.advance(Duration.ofMinutes(1));
    }
  }

  private static StoreUnavailableException outage() {
    return new StoreUnavailableException("The KMS is unavailable", "Wait.");
  }
}
