package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.internal.KeysetSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The active key and the spare, as far as this instance finds them lost, and whether to replace
 * them.
 *
 * <p>The view of one instance is not the truth: instances whose devices do not replicate would
 * replace each other's keys indefinitely. If the replacement of a lost spare is lost too, an
 * operator therefore decides. Replacements are recognized in the keyset, so this holds for all
 * instances and after a restart.
 *
 * @param reasons why each lost key does not sign, by its ID
 * @param needsOperator whether the spare is lost, and is not replaced automatically
 */
record LostKeys(Map<Long, String> reasons, boolean needsOperator) {

  static final LostKeys NONE = new LostKeys(Map.of(), false);

  /**
   * The time after which a replacement counts as settled. If a replacement was usable for this
   * long, its loss is another incident.
   */
  private static final Duration SETTLED = Duration.ofDays(1);

  /**
   * Decides about the lost keys of a keyset.
   *
   * @param lastSeen when this instance last found each key usable
   */
  static LostKeys in(
      KeysetSnapshot keyset, Map<Long, String> reasons, Map<Long, Instant> lastSeen) {
    KeyMetadata active = keyset.metadata().active();
    KeyMetadata spare = keyset.metadata().spare().orElse(null);
    if (spare == null || !reasons.containsKey(spare.id())) {
      return new LostKeys(reasons, false);
    }
    Instant seen = lastSeen.get(spare.id());
    boolean isLostAgain =
        isReplacement(spare, keyset)
            && (seen == null || Durations.isWithin(SETTLED, spare.publishedAt(), seen));
    boolean wasPromotedElsewhere =
        isReplacement(active, keyset)
            && reasons.containsKey(active.id())
            && !lastSeen.containsKey(active.id());
    return new LostKeys(reasons, isLostAgain || wasPromotedElsewhere);
  }

  /** Whether a key follows a key in the KMS that was replaced before it became active. */
  private static boolean isReplacement(KeyMetadata key, KeysetSnapshot keyset) {
    List<KeyMetadata> keys = keyset.metadata().keys();
    int index = keys.indexOf(key);
    if (index == 0) {
      return false;
    }
    KeyMetadata before = keys.get(index - 1);
    return keyset.remoteKeys().containsKey(before.id())
        && !before.times().containsKey(KeyState.ACTIVE)
        && !before.compromised();
  }

  boolean contains(KeyMetadata key) {
    return reasons.containsKey(key.id());
  }

  /** The IDs of the keys to replace without an operator. */
  Set<Long> replaceable() {
    return needsOperator ? Set.of() : reasons.keySet();
  }

  /**
   * Describes the active key of a keyset if it is lost.
   *
   * @param promotion when the next key becomes active, if that is known
   */
  Stream<Problem> ofActive(KeysetMetadata keyset, @Nullable Instant promotion) {
    return Stream.of(keyset.active())
        .filter(this::contains)
        .map(key -> ofActive(key.id(), promotion));
  }

  private Problem ofActive(long id, @Nullable Instant promotion) {
    return problem(
        RemoteKeyChecks.SIGNING_FAILED,
        "active",
        id,
        needsOperator
            ? Remedy.act(
                Text.of(
                    "Its signatures stay valid. Resolve the problem next-key-lost, which holds back its replacement."))
            : Remedy.act(
                    Text.of(
                        "Its signatures stay valid, and the next key replaces it %s. To sign before that, replace it now.",
                        promotion == null
                            ? "once every instance has loaded the next key"
                            : Text.of("at %s", promotion)))
                .send(replacement()));
  }

  /** The KMS may know how to get the key back, which then precedes the remedy. */
  private Problem problem(ProblemKind kind, String role, long id, Remedy remedy) {
    Problem lost =
        kind.described("The %s key %s cannot sign: %s".formatted(role, id, reasons.get(id)));
    return lost.with(remedy.waits() ? remedy : remedy.withText(lost.remedy().text()::then));
  }

  private static Request replacement() {
    return Request.rotate()
        .forced("Other instances reject new signatures until their next refresh.");
  }

  /** Describes the spare of a keyset if it is lost, or still missing after an emergency. */
  Stream<Problem> ofSpare(KeysetMetadata keyset) {
    if (keyset.spare().isEmpty() && !keyset.active().compromised()) {
      return Stream.of(
          RemoteKeyChecks.NEXT_KEY_LOST
              .of("There is no next key yet")
              .waitFor(
                  "Running instances ask the KMS for one at each refresh, and show a refusal as refresh-failed."));
    }
    return keyset.spare().stream().filter(this::contains).map(key -> ofSpare(key.id()));
  }

  private Problem ofSpare(long id) {
    return problem(
        RemoteKeyChecks.NEXT_KEY_LOST,
        "next",
        id,
        needsOperator
            ? Remedy.act(
                    Text.of(
                        "The replacement of a lost key is lost too, so Latchkey creates no further key. Check that all instances use the same KMS, and that its nodes replicate. If the key is gone, replace it."))
                .send(replacement())
            : Remedy.waitFor(Text.of("Latchkey replaces it at the next refresh.")));
  }
}
