package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyDestruction;
import dev.latchkey.key.KeyDestruction.Fence;
import dev.latchkey.key.KeyDestruction.Receipt;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.internal.KeysetErasure;
import dev.latchkey.key.rotation.KeysetStatus.OpenDestruction;
import dev.latchkey.key.rotation.internal.data.Inquiry;
import dev.latchkey.key.rotation.internal.data.Verdict;
import dev.latchkey.key.rotation.internal.plan.Step;
import dev.latchkey.key.rotation.internal.remote.RemoteKeys;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Destroys keys of one keyset in steps that the document and the store record: a fence between the
 * generations with the key and those without it, the document without the key, the erasure of
 * everything before the fence, the receipt. If an instance crashes midway, another resumes.
 */
final class KeyDestroyer {

  /** How often an instance checks whether an operator has done what was requested. */
  static final Duration INTERVAL = Duration.ofMinutes(10);

  private static final String NOT_ATTEMPTED = "it has no receipt yet";

  private final FollowedKeyset keyset;
  private final KeysetWriter writer;
  private final KeysetErasure erasure;
  private final RemoteKeys remoteKeys;
  private final RotationEvents events;
  private final Clock clock;
  private final Map<Long, OpenDestruction> open = new ConcurrentHashMap<>();
  private final Map<Long, Instant> lastChecked = new ConcurrentHashMap<>();

  KeyDestroyer(
      FollowedKeyset keyset,
      KeysetWriter writer,
      KeysetErasure erasure,
      RemoteKeys remoteKeys,
      RotationEvents events,
      Clock clock) {
    this.keyset = keyset;
    this.writer = writer;
    this.erasure = erasure;
    this.remoteKeys = remoteKeys;
    this.events = events;
    this.clock = clock;
  }

  /** What the destruction of the active key would need from the store and the KMS, in order. */
  List<ErasureStep> steps() {
    if (!remoteKeys.contains(keyset.metadata().active().id())) {
      return erasure.steps(keyset.id());
    }
    ErasureStep inKms =
        new ErasureStep(
            "The private key is deleted in the KMS. If the application may not do that, the response"
                + " has the command for an operator. Further steps for an operator apply only to a"
                + " compromised key, or to a key that was stored in the document.",
            List.of());
    return Stream.concat(Stream.of(inKms), erasure.steps(keyset.id()).stream()).toList();
  }

  /** What the destruction of each key waits for, as far as this instance has tried. */
  Map<Long, OpenDestruction> open() {
    Map<Long, OpenDestruction> all = new HashMap<>(remoteKeys.reopenedDestructions());
    all.putAll(open);
    return Map.copyOf(all);
  }

  /**
   * Proceeds as far as possible with the destruction of a key that may be destroyed.
   *
   * @param by who requested it
   * @param onTrust whether to assume done what the application may not verify
   * @throws dev.latchkey.key.rotation.RotationRefusedException if data is still encrypted with the
   *     key
   * @throws WriteConflictException if another instance wrote at the same time
   * @throws dev.latchkey.StoreUnavailableException if the store does not answer
   */
  void destroy(long key, String by, boolean onTrust, Inquiry data) {
    destroy(key, by, onTrust, mayErase(key, data));
  }

  private void destroy(long key, String by, boolean onTrust, Verdict verdict) {
    keyset.requireNotFrozen(); // the destruction of another key may have found a fork
    try {
      erase(key, by, onTrust, verdict);
      open.remove(key);
    } catch (OperatorNeededException ex) {
      waitFor(key, ex, ex.commands());
      if (key(key).destruction() == null) {
        writer.write(editor -> editor.askForDestruction(key, by));
      }
    } catch (WriteConflictException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      if (keyset.frozen() == null) { // that is a problem of the keyset, which a restore ends
        waitFor(key, ex, List.of());
      }
      throw ex;
    }
  }

  private void waitFor(long key, LatchkeyException ex, List<String> commands) {
    OpenDestruction waiting =
        new OpenDestruction(String.valueOf(ex.getMessage()), ex.action(), commands);
    if (!waiting.equals(open.put(key, waiting))) {
      events.destructionWaits(key, waiting);
    }
  }

  /**
   * Lists the open destructions without resuming them. Only an attempt shows what they wait for.
   */
  void look() {
    List<Long> begun = begun().stream().map(KeyMetadata::id).toList();
    open.keySet().retainAll(begun);
    for (long key : begun) {
      open.putIfAbsent(
          key, new OpenDestruction(NOT_ATTEMPTED, toContinue(key).toString(), List.of()));
    }
  }

  private static Remedy toContinue(long key) {
    return Remedy.act(Text.of("Continue it, which shows the commands for an operator."))
        .send(Request.destroy(key));
  }

  /** What completes an open destruction. */
  static Remedy remedy(long key, OpenDestruction open) {
    if (!open.commands().isEmpty()) {
      return Remedy.act(Text.NONE)
          .run(open.commands())
          .risking("What these commands erase cannot be recovered.");
    }
    return open.reason().equals(NOT_ATTEMPTED)
        ? toContinue(key)
        : Remedy.act(Text.valueOf(open.fix()));
  }

  /** Resumes open destructions if it is time to check. One that fails does not stop the others. */
  void resume(Inquiry data) {
    Instant now = clock.instant();
    List<Long> begun = begun().stream().map(KeyMetadata::id).toList();
    open.keySet().retainAll(begun);
    lastChecked.keySet().retainAll(begun);
    for (KeyMetadata key : due(now)) {
      Verdict verdict = mayErase(key.id(), data);
      if (verdict.isPostponed()) {
        continue;
      }
      lastChecked.put(key.id(), now);
      try {
        destroy(key.id(), Objects.requireNonNull(key.destruction()).by(), false, verdict);
      } catch (WriteConflictException ex) {
        events.overtaken();
        return;
      } catch (LatchkeyException ex) {
        // shown by open()
      }
    }
  }

  private List<KeyMetadata> due(Instant now) {
    return begun().stream()
        .filter(key -> !Durations.isWithin(INTERVAL, lastChecked.get(key.id()), now))
        .toList();
  }

  private List<KeyMetadata> begun() {
    return keyset.metadata().keys().stream().filter(KeyMetadata::destructionIsOpen).toList();
  }

  /**
   * No document ever held the private half of a key in a KMS. Older documents are erased only if
   * the key is compromised, since it is a good key in those.
   */
  private void erase(long key, String by, boolean onTrust, Verdict verdict) {
    boolean inKms = remoteKeys.contains(key);
    boolean erasesDocuments = !inKms || key(key).compromised();
    Fence fence = fence(key);
    if (fence == null) {
      requireUnreferenced(key, verdict);
      String retained = erasesDocuments ? erasure.fence(keyset.id()) : "";
      writer.write(editor -> editor.destroy(key, by, retained));
      fence = Objects.requireNonNull(fence(key));
    }
    Erased ofKms = inKms ? remoteKeys.destroy(key, onTrust) : new Erased(List.of(), List.of());
    Erased erased = erasesDocuments ? ofKms.and(eraseDocuments(fence, onTrust)) : ofKms;
    Receipt receipt =
        new Receipt(keyset.held().reading().readAt(), erased.evidence(), erased.beyondReach());
    writer.write(editor -> editor.verified(key, receipt));
  }

  private Erased eraseDocuments(Fence fence, boolean onTrust) {
    Erased erased = erasure.erase(keyset.id(), fence, onTrust).orElse(null);
    if (erased == null) {
      writer.write(editor -> {}); // wraps the document again, now beyond the fence
      erased = erasure.erase(keyset.id(), fence, onTrust).orElse(null);
    }
    if (erased == null) {
      throw new LatchkeyException(
          "Keyset %s is still wrapped by an old version of its key-encryption key"
              .formatted(keyset.id().name()),
          "Try again: a node of the store lags.");
    }
    return erased;
  }

  /**
   * The last count of references: afterwards the key is gone. For a key whose bytes came back with
   * a backup of the store, references can no longer be counted.
   */
  private Verdict mayErase(long key, Inquiry data) {
    return key(key).state() == KeyState.DESTROYED ? Verdict.YES : data.mayEnd(key);
  }

  private void requireUnreferenced(long key, Verdict verdict) {
    String undo =
        key(key).state() == KeyState.DESTROY_SCHEDULED
            ? " A key that is scheduled for destruction does not decrypt: if data needs it, send"
                + " \"cancel-destroy\" before you re-encrypt, and schedule the key again afterwards."
            : "";
    verdict
        .objection()
        .ifPresent(
            found -> {
              throw new Step.Block(
                      found.reason(),
                      found
                          .remedy()
                          .withText(
                              fix ->
                                  Text.of(
                                      "%s%s Force does not override this: the data would be lost.",
                                      fix, undo)))
                  .refusal(keyset.id());
            });
  }

  private @Nullable Fence fence(long id) {
    KeyMetadata key = key(id);
    KeyDestruction destruction = key.destruction();
    return key.state() == KeyState.DESTROYED && destruction != null ? destruction.fence() : null;
  }

  private KeyMetadata key(long id) {
    return keyset.metadata().find(id).orElseThrow();
  }
}
