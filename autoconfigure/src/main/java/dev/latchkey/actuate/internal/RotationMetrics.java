package dev.latchkey.actuate.internal;

import dev.latchkey.actuate.internal.text.RunText;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeyUsage;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Freshness;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.KeysetStatus.Signing;
import dev.latchkey.key.rotation.RotationStatus;
import dev.latchkey.key.rotation.internal.RotationService;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Meters of the keysets, tagged with the name of the {@code keyset}:
 *
 * <ul>
 *   <li>{@code latchkey.key.age}: time since the active key was activated
 *   <li>{@code latchkey.keys}: number of keys in each {@code state}
 *   <li>{@code latchkey.freshness}: time since the last proven read of the store
 *   <li>{@code latchkey.refreshes}: number of refreshes, by {@code outcome} ({@code success} or
 *       {@code failure})
 *   <li>{@code latchkey.operations}: number of uses of keys, by {@code operation} ({@code protect}
 *       or {@code process})
 *   <li>{@code latchkey.rotations}: number of rotations, by {@code outcome} ({@code success} on any
 *       instance, {@code failure} on this instance)
 *   <li>{@code latchkey.reencryption}: rows of the last re-encryption that was requested, by {@code
 *       state} ({@code done}, {@code failed} or {@code remaining}), as all instances know them
 *   <li>{@code latchkey.next.step}: time until the next step is due; negative if it is overdue
 *   <li>{@code latchkey.stale}, {@code latchkey.frozen}: 1 if the keyset is
 *   <li>{@code latchkey.usage}: share of its usage limit that the active key has reached
 *   <li>{@code latchkey.destructions.waiting}: destructions of keys that wait for an operator
 *   <li>{@code latchkey.rewraps}: number of times that a newer version of the key-encryption key
 *       wrapped the keyset, on any instance
 *   <li>{@code latchkey.signatures}: number of signatures by the KMS, by {@code outcome}
 *   <li>{@code latchkey.signing.failing}: 1 if signing in the KMS fails
 *   <li>{@code latchkey.signing.unused}: number of keys in the KMS that the keyset does not contain
 * </ul>
 */
public final class RotationMetrics implements MeterBinder {

  private final RotationStatus rotation;
  private final Clock clock;

  public RotationMetrics(RotationStatus rotation, Clock clock) {
    this.rotation = rotation;
    this.clock = clock;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    // the status of a keyset that does not exist yet would create it before its rows are checked
    Set<String> names =
        rotation instanceof RotationService service
            ? service.registry().names()
            : rotation.keysets().keySet();
    names.forEach(name -> bind(registry, name));
  }

  private void bind(MeterRegistry registry, String name) {
    StatusMeters<KeysetStatus> meters =
        new StatusMeters<>(registry, Tags.of("keyset", name), () -> rotation.keyset(name));
    meters.time("latchkey.key.age", "Time since the active key was activated", this::activeFor);
    meters.time(
        "latchkey.freshness",
        "Time since the store last confirmed the keyset as current",
        status -> status.freshness().age());
    for (KeyState state : KeyState.values()) {
      meters.number(
          "latchkey.keys",
          "Number of keys by state",
          status -> count(status, state),
          "state",
          state.name().toLowerCase(Locale.ROOT).replace('_', '-'));
    }
    meters.time("latchkey.next.step", "Time until the next step is due", this::untilNextStep);
    meters.number(
        "latchkey.stale",
        "1 if newer keys may be missing",
        status -> status.freshness().state() == Freshness.State.STALE ? 1 : 0);
    meters.number(
        "latchkey.frozen",
        "1 if the store was rolled back, so that nothing is written",
        status -> status.frozen() ? 1 : 0);
    meters.number(
        "latchkey.usage", "Share of the active key's usage limit", RotationMetrics::usedShare);
    meters.number(
        "latchkey.destructions.waiting",
        "Destructions of keys that wait for an operator",
        status -> status.openDestructions().size());
    reencryption(meters, "done", rows -> Math.max(0, rows.read() - rows.failed()));
    reencryption(meters, "failed", Reencryption.Rows::failed);
    reencryption(meters, "remaining", Reencryption.Rows::remaining);
    meters.count("latchkey.refreshes", it -> it.counts().refreshes(), "outcome", "success");
    meters.count("latchkey.refreshes", it -> it.counts().failures(), "outcome", "failure");
    meters.count("latchkey.rotations", it -> it.counts().rotations(), "outcome", "success");
    meters.count("latchkey.rotations", it -> it.counts().failedRotations(), "outcome", "failure");
    meters.count(
        "latchkey.operations", it -> sum(it, KeyUsage::protectedCount), "operation", "protect");
    meters.count(
        "latchkey.operations", it -> sum(it, KeyUsage::processedCount), "operation", "process");
    meters.count("latchkey.rewraps", it -> it.counts().rewraps());
    if (signsInKms(name)) {
      bindSigning(meters);
    }
  }

  private boolean signsInKms(String name) {
    return rotation instanceof RotationService service && service.registry().absent().contains(name)
        ? service.find(name).orElseThrow().definition().createsKeysInKms()
        : rotation.keyset(name).map(KeysetStatus::signing).isPresent();
  }

  private static void bindSigning(StatusMeters<KeysetStatus> meters) {
    meters.count("latchkey.signatures", it -> of(it, Signing::signatures), "outcome", "success");
    meters.count("latchkey.signatures", it -> of(it, Signing::failures), "outcome", "failure");
    meters.number(
        "latchkey.signing.failing",
        "1 if signing in the KMS fails",
        status -> (double) of(status, it -> it.failing() ? 1 : 0));
    meters.number(
        "latchkey.signing.unused",
        "Keys in the KMS that the keyset does not contain",
        status -> (double) of(status, it -> it.unused().size()));
  }

  private static long of(KeysetStatus status, ToLongFunction<Signing> number) {
    Signing signing = status.signing();
    return signing == null ? 0 : number.applyAsLong(signing);
  }

  private static void reencryption(
      StatusMeters<KeysetStatus> meters,
      String state,
      Function<Reencryption.Rows, @Nullable Long> rows) {
    meters.number(
        "latchkey.reencryption",
        "Rows of the last re-encryption that was requested",
        status ->
            Optional.ofNullable(status.reencryption()).map(RunText::rows).map(rows).orElse(0L),
        "state",
        state);
  }

  private static long sum(KeysetStatus status, ToLongFunction<KeyUsage> count) {
    return status.usage().values().stream().mapToLong(count).sum();
  }

  private Duration activeFor(KeysetStatus status) {
    Instant since = status.metadata().active().since();
    return since == null ? Duration.ZERO : Duration.between(since, clock.instant());
  }

  private @Nullable Duration untilNextStep(KeysetStatus status) {
    Instant at = status.next().at();
    return at == null ? null : Duration.between(clock.instant(), at);
  }

  private static double usedShare(KeysetStatus status) {
    Long limit = status.policy().maxOperations();
    return limit == null || status.activeKeyTotal().isEmpty()
        ? Double.NaN
        : (double) status.activeKeyTotal().getAsLong() / limit;
  }

  private static long count(KeysetStatus status, KeyState state) {
    return status.metadata().keys().stream().filter(key -> key.state() == state).count();
  }
}
