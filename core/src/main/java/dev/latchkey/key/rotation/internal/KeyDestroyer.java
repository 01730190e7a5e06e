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
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.internal.DestructionReceipts;
import dev.latchkey.key.document.internal.KeysetErasure;
import dev.latchkey.key.rotation.KeysetStatus.OpenDestruction;
import dev.latchkey.key.rotation.internal.data.Inquiry;
import dev.latchkey.key.rotation.internal.data.Verdict;
import dev.latchkey.key.rotation.internal.plan.Step;
import dev.latchkey.key.rotation.internal.remote.RemoteKeys;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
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
 *
 * <p>The keys that one write removes share its fence. A key never joins an existing fence, because
 * the generations after that fence still hold the key.
 */
final class KeyDestroyer {

  /** How often an instance checks whether an operator has done what was requested. */
  static final Duration INTERVAL = Duration.ofMinutes(10);

  private static final String NOT_ATTEMPTED = "it has no receipt yet";

  private final FollowedKeyset keyset;
  private final Receipts receipts;
  private final KeysetWriter writer;
  private final KeysetErasure erasure;
  private final RemoteKeys remoteKeys;
  private final RotationEvents events;
  private final Clock clock;
  private final Map<Long, Waiting> open = new ConcurrentHashMap<>();
  private final Map<Long, Instant> lastChecked = new ConcurrentHashMap<>();
  private List<Long> unfencedAtLastCheck = List.of();

  /** An open destruction, with the details and risks that the status cannot hold. */
  record Waiting(OpenDestruction status, Text reason, List<String> risks) {

    Waiting(OpenDestruction status) {
      this(status, Text.valueOf(status.reason()), List.of());
    }
  }

  KeyDestroyer(
      FollowedKeyset keyset,
      KeysetWriter writer,
      KeysetErasure erasure,
      Receipts receipts,
      RemoteKeys remoteKeys,
      RotationEvents events,
      Clock clock) {
    this.keyset = keyset;
    this.writer = writer;
    this.erasure = erasure;
    this.receipts = receipts;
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
    open.forEach((key, waiting) -> all.put(key, waiting.status()));
    return Map.copyOf(all);
  }

  /** Returns an open destruction with its details, which the status cannot hold. */
  Waiting details(long key, OpenDestruction status) {
    Waiting waiting = open.get(key);
    return waiting != null && waiting.status().equals(status) ? waiting : new Waiting(status);
  }

  /**
   * Proceeds as far as possible with the destruction of keys whose waiting time is over.
   *
   * @param earlier keys of earlier requests, which only share the fence
   * @param by who requested it
   * @param onTrust whether to assume done what the application may not verify
   * @return the refusal or failure of each key that has one. Waiting for an operator is neither
   * @throws WriteConflictException if another instance wrote at the same time
   */
  Map<Long, LatchkeyException> destroy(
      List<Long> keys, List<Long> earlier, String by, boolean onTrust, Inquiry data) {
    open.keySet().removeIf(keyset.metadata()::isErased);
    Map<Long, Verdict> verdicts = verdicts(keys, data);
    if (verdicts.values().stream().anyMatch(Verdict::isYes)) {
      verdicts.putAll(verdicts(earlier, data));
    }
    Map<Long, LatchkeyException> failures = new HashMap<>(drop(verdicts, by));
    earlier.stream().filter(this::isFenced).forEach(key -> open.put(key, notAttempted(key)));
    failures.putAll(complete(keys, onTrust));
    failures.keySet().retainAll(keys);
    failures.values().removeIf(OperatorNeededException.class::isInstance);
    return failures;
  }

  /**
   * Lists the open destructions without resuming them. Only an attempt shows what they wait for.
   */
  void look() {
    open.keySet().retainAll(begun());
    begun().forEach(key -> open.putIfAbsent(key, notAttempted(key)));
  }

  static Waiting notAttempted(long key) {
    return new Waiting(new OpenDestruction(NOT_ATTEMPTED, toContinue(key).toString(), List.of()));
  }

  private static Remedy toContinue(long key) {
    return Remedy.act(Text.of("Continue it, which shows the commands for an operator."))
        .send(Request.destroy(key));
  }

  /** What completes an open destruction. */
  static Remedy remedy(long key, Waiting waiting, KeysetMetadata keys) {
    OpenDestruction open = waiting.status();
    if (open.commands().isEmpty()) {
      return open.reason().equals(NOT_ATTEMPTED)
          ? toContinue(key)
          : Remedy.act(Text.valueOf(open.fix()));
    }
    return keys.find(key).filter(it -> !it.erased() && fence(it) == null).isPresent()
        ? Remedy.act(
                Text.of(
                    "Rotate the key-encryption key, which erases nothing. The destruction then continues."))
            .run(open.commands())
        : new Remedy(false, Text.NONE, open.commands(), List.of(), waiting.risks())
            .risking("What these commands erase cannot be recovered.");
  }

  /** Resumes open destructions if it is time to check. One that fails does not stop the others. */
  void resume(Inquiry data) {
    Instant now = clock.instant();
    List<Long> begun = begun();
    List<Long> unfenced = unfenced();
    open.keySet().retainAll(begun);
    lastChecked.keySet().retainAll(begun);
    if (unfenced.equals(unfencedAtLastCheck) // otherwise, other commands may be due
        && begun.stream()
            .allMatch(key -> Durations.isWithin(INTERVAL, lastChecked.get(key), now))) {
      return;
    }
    Map<Long, Verdict> verdicts = verdicts(unfenced, data);
    if (verdicts.values().removeIf(Verdict::isPostponed)
        && verdicts.values().stream().noneMatch(Verdict::isYes)) {
      return; // writing a receipt now would use up the version that the next fence needs
    }
    begun.stream()
        .filter(key -> isFenced(key) || verdicts.containsKey(key))
        .forEach(key -> lastChecked.put(key, now));
    try {
      drop(verdicts, ""); // each key has its requester, and open() shows the failures
      complete(begun, false);
    } catch (WriteConflictException ex) {
      lastChecked.clear();
      events.overtaken();
    }
    unfencedAtLastCheck = unfenced();
  }

  /**
   * Offers a new version of the key-encryption key. If keys wait for a fence, the next refresh
   * resumes their destruction.
   *
   * @return whether such keys exist, so that any other write would use up the version
   */
  boolean offerNewVersion() {
    unfenced().forEach(lastChecked::remove);
    return !unfenced().isEmpty();
  }

  /** The keys whose destruction is requested, and has no fence yet. */
  List<Long> unfenced() {
    return keyset.metadata().keys().stream()
        .filter(key -> key.destructionIsOpen() && fence(key) == null)
        .map(KeyMetadata::id)
        .toList();
  }

  private List<Long> begun() {
    return keyset.metadata().keys().stream()
        .filter(KeyMetadata::destructionIsOpen)
        .map(KeyMetadata::id)
        .toList();
  }

  /**
   * Removes all unreferenced keys in one write, behind a new fence. If the fence needs an operator,
   * that write stores their requests instead.
   */
  private Map<Long, LatchkeyException> drop(Map<Long, Verdict> verdicts, String by) {
    Map<Long, LatchkeyException> failures = new HashMap<>();
    List<Long> keys = new ArrayList<>(verdicts.keySet());
    keys.removeIf(this::isFenced);
    verdicts.forEach(
        (key, verdict) -> attempt(List.of(key), failures, () -> requireUnreferenced(key, verdict)));
    keys.removeAll(failures.keySet());

    Map<Long, String> retained = new HashMap<>();
    keys.stream().filter(key -> !erasesDocuments(key)).forEach(key -> retained.put(key, ""));
    List<Long> inDocuments = keys.stream().filter(this::erasesDocuments).toList();
    attempt(
        inDocuments,
        failures,
        () -> {
          String shared = erasure.fence(keyset.id());
          inDocuments.forEach(key -> retained.put(key, shared));
        });
    List<Long> asked =
        inDocuments.stream()
            .filter(key -> failures.get(key) instanceof OperatorNeededException)
            .filter(key -> key(key).destruction() == null)
            .toList();
    attempt(
        Stream.concat(retained.keySet().stream(), asked.stream()).toList(),
        failures,
        () ->
            writer.write(
                editor -> {
                  retained.forEach((key, text) -> editor.destroy(key, by, text));
                  asked.forEach(key -> editor.askForDestruction(key, by));
                }));
    return failures;
  }

  /** Erases what precedes the fences of keys, once for each fence, and writes the receipts. */
  private Map<Long, LatchkeyException> complete(List<Long> keys, boolean onTrust) {
    Map<Long, LatchkeyException> failures = new HashMap<>();
    Map<Fence, PartialErasure> documents = new HashMap<>();
    Map<Long, Receipt> verified = new LinkedHashMap<>();
    for (long key : keys.stream().filter(this::isFenced).toList()) {
      attempt(List.of(key), failures, () -> verified.put(key, erase(key, documents, onTrust)));
      // the write would reveal a fork before the next key is destroyed in its KMS
      if (remoteKeys.contains(key) || verified.size() == DestructionReceipts.KEPT) {
        writeReceipts(verified, failures);
        verified.clear();
      }
    }
    writeReceipts(verified, failures);
    return failures;
  }

  private void writeReceipts(Map<Long, Receipt> verified, Map<Long, LatchkeyException> failures) {
    attempt(
        List.copyOf(verified.keySet()),
        failures,
        () -> {
          writer.write(editor -> verified.forEach(editor::verified));
          open.keySet().removeAll(verified.keySet());
          receipts.follow(keyset.metadata()); // reports them before newer ones displace them
        });
  }

  private Receipt erase(long key, Map<Fence, PartialErasure> documents, boolean onTrust) {
    PartialErasure parts =
        remoteKeys.contains(key)
            ? PartialErasure.of(() -> remoteKeys.destroy(key, onTrust))
            : PartialErasure.NOTHING;
    if (erasesDocuments(key)) {
      parts =
          parts.and(
              documents.computeIfAbsent(
                  Objects.requireNonNull(fence(key(key))),
                  fence -> PartialErasure.of(() -> eraseDocuments(fence, onTrust))));
    }
    Erased erased = parts.requireComplete();
    return new Receipt(keyset.held().reading().readAt(), erased.evidence(), erased.beyondReach());
  }

  /** Takes a step that some keys share. Its failure concerns only those keys. */
  private void attempt(List<Long> keys, Map<Long, LatchkeyException> failures, Runnable step) {
    if (keys.isEmpty()) {
      return;
    }
    try {
      keyset.requireNotFrozen(); // an earlier step may have found a fork
      step.run();
    } catch (WriteConflictException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      keys.forEach(key -> failures.put(key, ex));
      if (keyset.frozen() == null) { // that is a problem of the keyset, which a restore ends
        keys.forEach(key -> waitFor(key, ex));
      }
    }
  }

  private void waitFor(long key, LatchkeyException ex) {
    OpenDestruction waiting =
        new OpenDestruction(
            String.valueOf(ex.getMessage()),
            ex.action(),
            ex instanceof OperatorNeededException operator ? operator.commands() : List.of());
    Waiting before = open.put(key, new Waiting(waiting, Text.messageOf(ex), Remedy.of(ex).risks()));
    if (before == null || !waiting.equals(before.status())) {
      events.destructionWaits(key, waiting);
    }
  }

  /**
   * No document ever held the private half of a key in a KMS. Older documents are erased only if
   * the key is compromised, since it is a good key in those.
   */
  private boolean erasesDocuments(long key) {
    return !remoteKeys.contains(key) || key(key).compromised();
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
  private Map<Long, Verdict> verdicts(List<Long> keys, Inquiry data) {
    Map<Long, Verdict> verdicts = new LinkedHashMap<>();
    for (long key : keys) {
      verdicts.put(key, key(key).state() == KeyState.DESTROYED ? Verdict.YES : data.mayEnd(key));
    }
    return verdicts;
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
                      found.finding(),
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

  private boolean isFenced(long key) {
    return fence(key(key)) != null;
  }

  private static @Nullable Fence fence(KeyMetadata key) {
    KeyDestruction destruction = key.destruction();
    return key.state() == KeyState.DESTROYED && destruction != null ? destruction.fence() : null;
  }

  private KeyMetadata key(long id) {
    return keyset.metadata().find(id).orElseThrow();
  }
}
