package dev.latchkey.actuate;

import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.internal.text.Markup;
import dev.latchkey.actuate.internal.text.PageText;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus.Data;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption;
import dev.latchkey.key.rotation.KeysetStatus.References;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An action that is to be done now.
 *
 * @param effect what it does, in whole sentences
 */
record Suggestion(Request request, String title, String effect) {

  static final Suggestion READ_SECRET =
      new Suggestion(Request.rotate(), "Read it now", "A leased secret gets a new lease.");

  static final Suggestion RENEW_CERTIFICATE =
      new Suggestion(
          Request.rotate(), "Renew it now", "Only this instance gets a new certificate.");

  static final Suggestion COUNT =
      new Suggestion(
          Request.count(),
          "To count the rows of each key",
          "This reads the tables, and changes nothing.");

  static final Suggestion ENCRYPT_ROWS =
      new Suggestion(
          Request.reencrypt(),
          "Encrypt existing rows",
          "Replaces the plaintext that is left, in the background.");

  private static final int MOST = 2;

  Markup draw(String name, PageText text) {
    return Markup.of(
        "<li class=\"action\"><b>%s.</b> %s<br>%s</li>\n",
        title, effect, text.request(name, request));
  }

  /** Draws an action that is possible, but not necessary. Its command shows on request. */
  Markup offer(String name, PageText text) {
    return Markup.of(
        "<li class=\"action soft\"><details><summary>%s</summary>%s<br>%s</details></li>\n",
        title, effect, text.request(name, request));
  }

  /** The open tasks of a keyset. Nothing while it cannot be changed. */
  static List<Suggestion> of(Keyset keyset, RunState state, Instant now) {
    Reencryption run = keyset.reencryption();
    boolean isRunning = state.isUnderWay() && run != null && run.problem() == null; // not waiting
    if (keyset.policy() == null
        || keyset.problem() != null
        || isRunning
        || keys(keyset, KeyState.ACTIVE).anyMatch(RotationDescriptor.Key::compromised)) {
      return List.of();
    }
    return Stream.of(erasure(keyset, now), reencryption(keyset), destruction(keyset))
        .flatMap(Optional::stream)
        .limit(MOST)
        .toList();
  }

  /** Whether the number of a key's rows is unknown on this instance. */
  static boolean isUncounted(RotationDescriptor.Key key, Keyset keyset) {
    References counted = key.references();
    return !keyset.data().isEmpty()
        && key.state() != KeyState.PENDING
        && key.state() != KeyState.DESTROYED
        && (counted == null || (!counted.complete() && counted.count() == 0));
  }

  private static Optional<Suggestion> reencryption(Keyset keyset) {
    if (keyset.data().stream().noneMatch(Data::reencryptable) || isOnTheWayBack(keyset)) {
      return Optional.empty();
    }
    if (older(keyset).anyMatch(key -> mayHaveRowsToMove(key, keyset))) {
      return Optional.of(
          new Suggestion(
              Request.reencrypt(),
              "Re-encrypt",
              "Moves all rows to the active key in the background, so that older keys can be destroyed."));
    }
    return keyset.data().stream().anyMatch(it -> it.acceptsPlaintext() && !it.writesPlaintext())
            && !isReencrypted(keyset)
        ? Optional.of(ENCRYPT_ROWS)
        : Optional.empty();
  }

  /**
   * Suggests destroying a key whose waiting time is over. With {@code destroy-after}, Latchkey
   * takes this step on its own.
   */
  private static Optional<Suggestion> erasure(Keyset keyset, Instant now) {
    return keys(keyset, KeyState.DESTROY_SCHEDULED)
        .filter(key -> key.destruction() == null)
        .filter(key -> keyset.policy() != null && keyset.policy().destroyAfter() == null)
        .filter(key -> key.destroyableFrom() != null && !now.isBefore(key.destroyableFrom()))
        .findFirst()
        .map(
            key ->
                new Suggestion(
                    Request.destroy(key.id()),
                    "Destroy key " + key.id(),
                    "Its waiting time is over. You can still keep the key with the action \"cancel-destroy\". Destroying it cannot be undone."));
  }

  /**
   * Suggests destroying a key that no data needs. Without a count, only the operator knows whether
   * a key is needed.
   */
  private static Optional<Suggestion> destruction(Keyset keyset) {
    return older(keyset)
        .filter(key -> !keyset.data().isEmpty() && isUnused(key, keyset))
        .filter(key -> !key.id().equals(keyset.next().key()))
        .findFirst()
        .map(
            key ->
                new Suggestion(
                    Request.scheduleDestroy(key.id()),
                    "Schedule key %s for destruction".formatted(key.id()),
                    "Latchkey counts its rows again first. Backups may still need the key. You can cancel until it is destroyed."));
  }

  /** A run cannot move data that is only counted, and a key that was never active has no rows. */
  private static boolean mayHaveRowsToMove(RotationDescriptor.Key key, Keyset keyset) {
    References counted = key.references();
    if (counted != null && counted.complete()) {
      return keyset.data().stream()
          .anyMatch(it -> it.reencryptable() && counted.byData().getOrDefault(it.name(), 0L) > 0);
    }
    return !isUnused(key, keyset) && !key.times().keySet().equals(Set.of("pending", "compromised"));
  }

  private static boolean isUnused(RotationDescriptor.Key key, Keyset keyset) {
    References counted = key.references();
    return (counted == null || (!counted.complete() && counted.count() == 0))
        ? isReencrypted(keyset) && keyset.data().stream().allMatch(Data::reencryptable)
        : counted.count() == 0;
  }

  /** A re-encryption would cancel the decryption, or has no column left to work on. */
  private static boolean isOnTheWayBack(Keyset keyset) {
    Reencryption run = keyset.reencryption();
    return run != null
        && run.action().equals(KeyAction.DECRYPT.text())
        && !run.outdated()
        && (!run.complete() || keyset.data().stream().allMatch(Data::writesPlaintext));
  }

  private static boolean isReencrypted(Keyset keyset) {
    Reencryption run = keyset.reencryption();
    return run != null
        && run.complete()
        && run.failed() == 0
        && run.action().equals(KeyAction.REENCRYPT.text());
  }

  private static Stream<RotationDescriptor.Key> older(Keyset keyset) {
    return Stream.concat(keys(keyset, KeyState.COMPROMISED), keys(keyset, KeyState.RETIRED));
  }

  private static Stream<RotationDescriptor.Key> keys(Keyset keyset, KeyState state) {
    return keyset.keys().stream().filter(key -> key.state() == state);
  }
}
