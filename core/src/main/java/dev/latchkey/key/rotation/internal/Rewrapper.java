package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.Durations;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.rotation.KeysetStatus.Wrapping;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Rewraps the document of one keyset when its key-encryption key has a newer version. Until then,
 * an operator who ends the older version prevents the next startup.
 */
final class Rewrapper {

  /** How often an instance looks for a newer version, which it then notices within an hour. */
  static final Duration INTERVAL = Duration.ofMinutes(55);

  private static final Duration RETRY = Duration.ofMinutes(5);

  private static final String DO_NOT_RESTART = "DO NOT RESTART";

  private final FollowedKeyset keyset;
  private volatile @Nullable Wrapping looked;
  private volatile @Nullable String problem;
  private volatile boolean refused;
  private long failedGeneration;
  private @Nullable Attempt attempt;
  private @Nullable Instant next;

  Rewrapper(FollowedKeyset keyset) {
    this.keyset = keyset;
  }

  /** What wrapped the document in use, or null if that is unknown. */
  @Nullable Wrapping wrapping() {
    KekVersion wrappedBy = keyset.wrappedBy();
    Wrapping last = looked;
    if (wrappedBy == null || last == null) {
      return wrappedBy == null ? null : new Wrapping(wrappedBy, null);
    }
    // what was written since then was wrapped by the newest version
    return last.document().equals(wrappedBy) ? last : new Wrapping(wrappedBy, wrappedBy);
  }

  /** Why the last look for a newer version failed, or null. */
  @Nullable String problem() {
    return problem;
  }

  /**
   * Looks for a newer version if it is time, and rewraps the document.
   *
   * @throws WriteConflictException if another instance wrote at the same time
   */
  void follow(Instant now) {
    if (next == null || next.isAfter(now.plus(INTERVAL))) {
      // instances that start together do not all ask at the same time
      next = now.plusMillis(ThreadLocalRandom.current().nextLong(INTERVAL.toMillis()));
    }
    if (now.isBefore(next) && (problem == null || failedGeneration == generation())) {
      return;
    }
    try {
      look();
      Wrapping wrapping = wrapping();
      if (wrapping != null
          && !wrapping.isCurrent()
          && (attempt == null || !attempt.isRecent(wrapping.newest(), now))) {
        keyset.write(editor -> {});
        attempt = isCurrentAfterWrite() ? null : new Attempt(wrapping.newest(), now);
      }
      recovered();
      next = now.plus(INTERVAL);
    } catch (WriteConflictException ex) {
      throw ex; // the next refresh tries again, unless that instance did it
    } catch (LatchkeyException ex) {
      failed(ex);
    }
  }

  /** Looks now, because a write has failed or an operator has acted. Records what it finds. */
  void check() {
    try {
      look();
      recovered();
    } catch (LatchkeyException ex) {
      failed(ex);
    }
  }

  /** Records a failure of the KMS. An outage does not replace a refusal, which still holds. */
  void failed(LatchkeyException ex) {
    next = keyset.now().plus(RETRY);
    failedGeneration = generation();
    boolean outage = ex instanceof StoreUnavailableException;
    if (outage && refused) {
      return;
    }
    String text = RotationEvents.text(ex);
    if (!outage
        && !text.contains(DO_NOT_RESTART)
        && !keyset.repository().opensOrIsUnavailable(keyset.definition().id())) {
      text = "%s: a new process cannot open the keyset. %s".formatted(DO_NOT_RESTART, text);
    }
    if (!text.equals(problem)) {
      keyset.events().rewrapFailed(text);
    }
    problem = text;
    refused = !outage;
  }

  /** Whether the problem is a response of the KMS, and not an outage. */
  boolean isRefused() {
    return refused;
  }

  private void recovered() {
    problem = null;
    refused = false;
  }

  private long generation() {
    return keyset.held().snapshot().generation();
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
    Wrapping wrapping = wrapping();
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
  void look() {
    KekVersion wrappedBy = keyset.wrappedBy();
    KekVersion newest =
        keyset.repository().newestVersion(keyset.definition().id()).orElse(wrappedBy);
    looked = wrappedBy == null ? null : new Wrapping(wrappedBy, newest);
  }
}
