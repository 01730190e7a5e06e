package dev.latchkey.proof.race;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.latchkey.key.KeyState;
import dev.latchkey.proof.race.shop.Keys;
import dev.latchkey.proof.race.shop.Request;
import dev.latchkey.proof.race.shop.Request.Action.Refusal;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An operator who waits for the steps of the keyset while the writers compete. The clocks jump to
 * the times that the endpoint names, but only between requests, and when the serving instances have
 * the same keys. A slow machine therefore cannot exceed one of Latchkey's waits.
 */
record Race(Databases databases, Fleet fleet, Traffic traffic) {

  /** How long a step or a run may take before the test considers it stuck. */
  private static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("race.timeout", 180));

  /** The least number of rounds with each state of the keys. */
  private static final int ROUNDS = 5;

  /** Waits until another key is active, without a request. */
  void awaitPromotion() {
    String before = keys().active();
    awaitKeys("a promotion", keys -> !keys.active().equals(before));
  }

  /** Waits until the keyset has a spare, without a request. */
  void awaitSpare() {
    awaitKeys("a spare", keys -> keys.spare().isPresent());
  }

  /** Waits until a run has moved the rows, without a request. */
  void awaitRun() {
    keepServing("moved rows", () -> databases.mostRowsFollow(keys()));
    fleet.advance(
        Duration.ofMinutes(15)); // after a promotion, a second pass waits for late writers
    serveUntil("a run", () -> fleet.status().stream().noneMatch(Keys::running));
    traffic.audit();
  }

  /** Sends {@code rotate} once, and waits until another key is active. */
  void rotate() {
    String before = keys().active();
    assertThat(send("rotate", null)).isTrue();
    awaitKeys("a requested rotation", keys -> !keys.active().equals(before));
  }

  /** Sends {@code compromise} once, and waits until a new key is active. */
  void compromise() {
    Set<String> compromised = keys().states().keySet();
    Instant sentAt = databases.now();
    assertThat(send("compromise", null)).isTrue();
    awaitKeys("the replacement of compromised keys", keys -> !compromised.contains(keys.active()));
    assertThat(databases.now()).as("the store's time").isBefore(sentAt.plus(Duration.ofHours(2)));
  }

  /** One instance misses a step and its run, and then serves requests with its old keys. */
  void withFrozenInstance(Runnable step) {
    Keys before = keys();
    fleet.freeze();
    step.run();
    awaitRun();
    Keys after = keys();
    fleet.thaw();
    traffic.play(3 * ROUNDS);
    traffic.audit();
    assertThat(fleet.status())
        .extracting(Keys::states)
        .containsExactly(after.states(), before.states());
    fleet.reconnect();
    serveUntil("a refresh", this::instancesAgree);
  }

  /** One instance is killed in the first run of these steps. */
  void withKilledInstance(Runnable steps) throws IOException {
    fleet.killDuringNextRun();
    steps.run();
    assertThat(fleet.serving()).as("the surviving instances").hasSize(1);
  }

  /** Destroys all keys but the active key and the spare, and returns their number. */
  int destroyOldKeys() {
    List<String> old = keys().in(KeyState.RETIRED, KeyState.COMPROMISED);
    fleet.advance(Duration.ofDays(1));
    for (String action : List.of("schedule-destroy", "destroy")) {
      old.forEach(key -> serveUntil(action + " " + key, () -> send(action, key)));
    }
    serveUntil("the receipts", () -> keys().erased().containsAll(old));
    serveUntil(
        "an empty attention",
        () -> fleet.status().stream().allMatch(keys -> keys.attention().isEmpty()));
    return old.size();
  }

  /** Returns whether an action was accepted. Otherwise, waits as long as the refusal says. */
  private boolean send(String action, @Nullable String key) {
    Optional<Refusal> refusal =
        fleet.serving().get(0).ask(new Request.Action(action, key), Refusal.class);
    refusal.ifPresent(
        each -> {
          log("%s was refused: %s".formatted(action, each.message()));
          advanceTo(each.allowedFrom());
        });
    return refusal.isEmpty();
  }

  private void awaitKeys(String what, Predicate<Keys> condition) {
    serveUntil(
        what,
        () -> {
          Keys keys = keys();
          if (!condition.test(keys)) {
            advanceTo(keys.next().at());
          }
          return condition.test(keys);
        });
  }

  private void advanceTo(@Nullable Instant time) {
    if (time != null && time.isAfter(databases.now())) {
      traffic.play(ROUNDS);
      Duration left = Duration.between(databases.now(), time);
      if (instancesAgree() && !left.isNegative()) {
        fleet.advance(left);
      }
    }
  }

  private void serveUntil(String what, BooleanSupplier condition) {
    keepServing(what, condition);
    keepServing("a refresh", this::instancesAgree);
    log(what);
  }

  private void keepServing(String what, BooleanSupplier condition) {
    try {
      await()
          .pollInSameThread()
          .dontCatchUncaughtExceptions()
          .pollInterval(Duration.ofMillis(25))
          .atMost(TIMEOUT)
          .until(
              () -> {
                traffic.play(1);
                return condition.getAsBoolean();
              });
    } catch (ConditionTimeoutException ex) {
      throw new AssertionError(
          "Still waiting for %s at %s: %s".formatted(what, databases.now(), fleet.status()), ex);
    }
  }

  private boolean instancesAgree() {
    return fleet.status().stream().map(Keys::states).distinct().count() == 1;
  }

  private Keys keys() {
    return fleet.status().get(0);
  }

  private void log(String event) {
    System.out.printf("%s: %s%n", databases.now().truncatedTo(ChronoUnit.SECONDS), event);
  }
}
