package dev.latchkey.actuate.internal.digest;

import dev.latchkey.actuate.RotationDescriptor;
import dev.latchkey.actuate.RotationDescriptor.Keyset;
import dev.latchkey.actuate.internal.text.DigestEntry;
import dev.latchkey.actuate.internal.text.DigestEntry.Level;
import dev.latchkey.actuate.internal.text.KeysetNotes;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Severity;
import dev.latchkey.internal.problem.Subject;
import dev.latchkey.internal.problem.Text;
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
 * @param level whether it is optional, or the next step after a compromise
 */
record Suggestion(Request request, Text title, String effect, Level level) {

  static final Suggestion ENCRYPT_ROWS =
      new Suggestion(
          Request.reencrypt(),
          "Encrypt existing rows",
          "Replaces the plaintext that is left, in the background.");

  private Suggestion(Request request, String title, String effect) {
    this(request, Text.valueOf(title), effect, Level.OPTIONAL);
  }

  DigestEntry entry(String keyset) {
    return new DigestEntry(
        level,
        /* kind= */ null,
        List.of(Subject.keyset(keyset)),
        title,
        Remedy.act(Text.valueOf(effect)).send(request.to(keyset)),
        List.of(),
        /* sharesNext= */ false);
  }

  /** Returns whether no problem of the keyset comes first, or has the same request. */
  boolean isShownBeside(List<Problem> problems, String keyset) {
    return problems.stream()
        .noneMatch(
            it ->
                (it.subjects().contains(Subject.keyset(keyset)) && waitsFor(it))
                    || DigestEntry.of(it).remedy().allRequests().contains(request.to(keyset)));
  }

  private boolean waitsFor(Problem problem) {
    return level == Level.NEXT
        ? problem.severity() == Severity.CRITICAL && !problem.kind().asksForBackup()
        : problem.severity() != Severity.INFO;
  }

  /** Returns the open tasks of a keyset that neither a run nor the step of a column covers. */
  static Stream<Suggestion> open(Keyset keyset, KeysetNotes notes, Instant now) {
    boolean columnsAdvise =
        keyset.data().stream()
            .filter(Data::acceptsPlaintext)
            .allMatch(
                data -> notes.columns().stream().anyMatch(it -> it.data().equals(data.name())));
    return of(keyset, notes.run(), now).stream()
        .filter(each -> !(notes.run().proceeds() && each.request().equals(Request.reencrypt())))
        .filter(each -> !(columnsAdvise && each.equals(ENCRYPT_ROWS)));
  }

  /**
   * Returns the open tasks of a keyset, or nothing while it cannot be changed. Scheduling a
   * destruction is never a task, because a count proves nothing about files, tokens and dumps.
   */
  static List<Suggestion> of(Keyset keyset, RunState state, Instant now) {
    Reencryption run = keyset.reencryption();
    boolean isRunning = state.isUnderWay() && run != null && run.problem() == null; // not waiting
    if (keyset.policy() == null
        || keyset.problem() != null
        || isRunning
        || keys(keyset, KeyState.ACTIVE).anyMatch(RotationDescriptor.Key::compromised)) {
      return List.of();
    }
    Stream<Suggestion> optional =
        Stream.of(erasures(keyset, now, false).findFirst(), reencryption(keyset))
            .flatMap(Optional::stream);
    return Stream.concat(erasures(keyset, now, true), optional).toList();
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
              "Moves all rows to the active key in the background."));
    }
    return keyset.data().stream().anyMatch(it -> it.acceptsPlaintext() && !it.writesPlaintext())
            && !isReencrypted(keyset)
        ? Optional.of(ENCRYPT_ROWS)
        : Optional.empty();
  }

  /**
   * Suggests destroying keys whose waiting time is over. With {@code destroy-after}, Latchkey takes
   * this step on its own.
   */
  private static Stream<Suggestion> erasures(Keyset keyset, Instant now, boolean compromised) {
    return keys(keyset, KeyState.DESTROY_SCHEDULED)
        .filter(key -> key.compromised() == compromised && key.destruction() == null)
        .filter(key -> keyset.policy() != null && keyset.policy().destroyAfter() == null)
        .filter(key -> key.destroyableFrom() != null && !now.isBefore(key.destroyableFrom()))
        .map(
            key ->
                new Suggestion(
                    Request.destroy(key.id()),
                    compromised
                        ? Text.of(
                            "Destroy the compromised %s", Text.detail("key " + key.id(), "keys"))
                        : Text.of("Destroy %s", Text.detail("key " + key.id(), "a scheduled key")),
                    "The waiting time is over. If data still needs a key, keep that key with the action \"cancel-destroy\".",
                    compromised ? Level.NEXT : Level.OPTIONAL));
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
  static boolean isOnTheWayBack(Keyset keyset) {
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
