package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.internal.KeysetLoader;
import dev.latchkey.key.document.internal.KeysetReading;
import dev.latchkey.key.document.internal.PinnedKeyEncryptionKeys;
import dev.latchkey.key.document.internal.UnopenedDocumentException;
import dev.latchkey.key.rotation.KeysetStatus.Wrapping;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Rewraps the document of one keyset when its key-encryption key has a newer version. Until then,
 * an operator who ends the older version prevents the next startup.
 */
final class Rewrapper {

  /** How often an instance looks for a newer version, which it then notices within an hour. */
  static final Duration INTERVAL = Duration.ofMinutes(55);

  private static final Duration RETRY = Duration.ofMinutes(5);

  private final FollowedKeyset keyset;
  private final KeysetWriter writer;
  private final KeysetLoader loader;
  private final KeyEncryptionKeys keyEncryptionKeys;
  private final RotationEvents events;
  private final Clock clock;
  private volatile @Nullable Wrapping looked;
  private volatile @Nullable Problem problem;
  private volatile boolean refused;
  private boolean wasUnusable;
  private boolean isRefreshing;
  private boolean wasInterrupted;
  private long failedGeneration;
  private @Nullable Attempt attempt;
  private @Nullable Wrapping offered;
  private @Nullable Instant next;

  Rewrapper(
      FollowedKeyset keyset,
      KeysetWriter writer,
      KeysetLoader loader,
      KeyEncryptionKeys keyEncryptionKeys,
      RotationEvents events,
      Clock clock) {
    this.keyset = keyset;
    this.writer = writer;
    this.loader = loader;
    this.keyEncryptionKeys = keyEncryptionKeys;
    this.events = events;
    this.clock = clock;
  }

  /** What wrapped the document in use, or null if that is unknown. */
  @Nullable Wrapping wrapping() {
    Wrapping wrapping = lastLook();
    return wrapping != null && keyEncryptionKeys instanceof PinnedKeyEncryptionKeys pinned
        ? new Wrapping(wrapping.document(), pinned.preferred().orElse(null))
        : wrapping;
  }

  /** The same, compared with the version that the next write uses without a request. */
  private @Nullable Wrapping lastLook() {
    KekVersion wrappedBy = keyset.wrappedBy();
    Wrapping last = looked;
    if (wrappedBy == null || last == null) {
      return wrappedBy == null ? null : new Wrapping(wrappedBy, null);
    }
    // what was written since then was wrapped by the newest version
    return last.document().equals(wrappedBy) ? last : new Wrapping(wrappedBy, wrappedBy);
  }

  /**
   * The problem of the refresh, if any, which must not hide that the key-encryption key is gone.
   */
  List<Problem> problemsWith(@Nullable LatchkeyException failure) {
    Problem kms = problem;
    if (failure == null) {
      return Stream.ofNullable(kms).toList();
    }
    Problem refresh = KeysetProblems.REFRESH_FAILED.failureOfStore(failure);
    if (kms == null || !refused) {
      return List.of(refresh);
    }
    return kms.finding().equals(refresh.finding()) ? List.of(kms) : List.of(kms, refresh);
  }

  /**
   * Called before each refresh. If the previous one did not get as far as {@link #follow}, the
   * server may have restarted, and lost a version of the key-encryption key that it never stored.
   */
  void refreshBegins() {
    wasInterrupted |= isRefreshing;
    isRefreshing = true;
  }

  /** Called when the server responds again to a step. It may have restarted meanwhile. */
  void outageEnded() {
    wasInterrupted = true;
  }

  /**
   * Looks for a newer version if it is time, and rewraps the document.
   *
   * @param offer offers a newer version to a destruction, which then has a few minutes to use it
   * @throws WriteConflictException if another instance wrote at the same time
   */
  void follow(BooleanSupplier offer) {
    isRefreshing = false;
    if (!isUsableAfterRestart()) {
      return;
    }
    Instant now = clock.instant();
    if (next == null || next.isAfter(now.plus(INTERVAL))) {
      // instances that start together do not all ask at the same time
      next = now.plusMillis(ThreadLocalRandom.current().nextLong(INTERVAL.toMillis()));
    }
    boolean hasReturned = wasInterrupted;
    if (!hasReturned
        && now.isBefore(next)
        && (problem == null || failedGeneration == keyset.generation())) {
      return;
    }
    wasInterrupted = false;
    try {
      look();
      Wrapping wrapping = lastLook();
      if (wrapping != null
          && !wrapping.isCurrent()
          && (attempt == null || !attempt.isRecent(wrapping.newest(), now))) {
        if (!hasReturned && problem == null && !wrapping.equals(offered) && offer.getAsBoolean()) {
          offered = wrapping;
          next = now.plus(RETRY);
          return;
        }
        writer.write(editor -> {});
        attempt = isCurrentAfterWrite() ? null : new Attempt(wrapping.newest(), now);
      } else if (wrapping != null && (hasReturned || problem != null) && isUnopened()) {
        writer.write(editor -> {}); // the version has the same name, but other key material
      }
      recovered();
      next = now.plus(INTERVAL);
    } catch (WriteConflictException ex) {
      throw ex; // the next refresh tries again, unless that instance did it
    } catch (LatchkeyException ex) {
      failed(ex);
    }
  }

  private boolean isUnopened() {
    try {
      Optional<KeysetReading> ignored = openLikeANewProcess();
      return false;
    } catch (UnopenedDocumentException ex) {
      return true;
    }
  }

  private Optional<KeysetReading> openLikeANewProcess() {
    Optional<KeysetReading> found = loader.load(keyset.id(), null);
    found.ifPresent(keyset::freezeIfForked);
    return found;
  }

  private boolean isUsableAfterRestart() {
    try {
      keyEncryptionKeys.requireUsableAfterRestart(keyset.id());
      if (wasUnusable) {
        recovered();
      }
      wasUnusable = false;
      return true;
    } catch (LatchkeyException ex) {
      failed(ex);
      wasUnusable = true;
      return false;
    }
  }

  /** A write may have failed because the key-encryption key is gone, which a restart would need. */
  void checkIfWriteWasRefused() {
    if (writer.takeRefusedWrite()) {
      check();
    }
  }

  void checkIfFailing() {
    if (problem != null) {
      check();
    }
  }

  /**
   * Asks for the newest version before a requested rewrap.
   *
   * @throws LatchkeyException if the KMS refuses or does not answer
   */
  void lookForOperator() {
    try {
      look();
    } catch (LatchkeyException ex) {
      failed(ex);
      throw ex;
    }
  }

  /** Asks the KMS for its newest version, and writes nothing. */
  void check() {
    if (!isUsableAfterRestart()) {
      return;
    }
    try {
      look();
      recovered();
    } catch (LatchkeyException ex) {
      failed(ex);
    }
  }

  /** Records a failure of the KMS. An outage does not replace a refusal, which still holds. */
  private void failed(LatchkeyException ex) {
    next = clock.instant().plus(RETRY);
    failedGeneration = keyset.generation();
    boolean outage = ex instanceof StoreUnavailableException;
    if (outage && refused) {
      return;
    }
    Problem found = KeysetProblems.REFRESH_FAILED.failureOfStore(ex);
    if (!outage && !found.kind().equals(ProblemKind.DO_NOT_RESTART) && !opensOrIsUnavailable()) {
      found =
          ProblemKind.DO_NOT_RESTART
              .failure(ex)
              .with(
                  found
                      .remedy()
                      .withText(
                          Text.of("DO NOT RESTART: a new process cannot open the keyset.")::then));
    }
    if (!found.equals(problem)) {
      events.rewrapFailed(found.text());
    }
    problem = found;
    refused = !outage;
  }

  /** Whether a new process could open the keyset; true during an outage, which says nothing. */
  private boolean opensOrIsUnavailable() {
    try {
      return openLikeANewProcess().isPresent();
    } catch (LatchkeyException ex) {
      return ex instanceof StoreUnavailableException;
    }
  }

  private void recovered() {
    problem = null;
    refused = false;
  }

  /** What the last look found no longer applies to the document. */
  void rewrappedByOperator() {
    recovered();
    try {
      boolean ignored = isCurrentAfterWrite();
    } catch (LatchkeyException ex) {
      looked = null; // the rewrap itself succeeded
    }
  }

  /** A key that was created again has the same version as before, so the KMS is asked again. */
  private boolean isCurrentAfterWrite() {
    if (!isCurrent()) {
      look();
    }
    return isCurrent();
  }

  private boolean isCurrent() {
    Wrapping wrapping = lastLook();
    return wrapping == null || wrapping.isCurrent();
  }

  /**
   * The last time that the document was rewrapped without effect. A KMS may name a version that it
   * does not use yet: the document is not written again every hour until it does.
   */
  private record Attempt(@Nullable KekVersion newest, Instant at) {

    private static final Duration RECENT = Duration.ofDays(1);

    boolean isRecent(@Nullable KekVersion version, Instant now) {
      return Objects.equals(version, newest) && Durations.isWithin(RECENT, at, now);
    }
  }

  /**
   * Asks the KMS for the newest version, which the next write uses.
   *
   * @throws LatchkeyException if the KMS refuses or does not answer
   */
  private void look() {
    KekVersion wrappedBy = keyset.wrappedBy();
    KekVersion newest = keyEncryptionKeys.newestVersion(keyset.id()).orElse(wrappedBy);
    looked = wrappedBy == null ? null : new Wrapping(wrappedBy, newest);
  }
}
