package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.SigningKeys.Listed;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.RemoteKey;
import dev.latchkey.key.live.internal.RemoteSigner;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a keyset with its KMS: which keys are lost or can be exported, and whether it signs. */
final class RemoteKeyChecks {

  static final ProblemKind SIGNING_FAILED = ProblemKind.critical("signing-failed");
  static final ProblemKind NEXT_KEY_LOST = ProblemKind.warning("next-key-lost");
  private static final ProblemKind KMS_CHECK_FAILED = ProblemKind.warning("kms-check-failed");
  private static final ProblemKind KEY_EXPORTABLE = ProblemKind.warning("key-exportable");

  /** How often the active key signs a proof while nothing fails. */
  private static final Duration PROOF_INTERVAL = Duration.ofHours(1);

  private final Kms kms;
  private final RemoteSigner signer;
  private final Clock clock;

  private volatile Inventory inventory = Inventory.UNKNOWN;
  private volatile LostKeys lost = LostKeys.NONE;
  private final Map<Long, Instant> lastSeen = new HashMap<>();

  private long provenKey;
  private @Nullable Instant provenAt;

  RemoteKeyChecks(Kms kms, RemoteSigner signer, Clock clock) {
    this.kms = kms;
    this.signer = signer;
    this.clock = clock;
  }

  /**
   * Checks the keys in the KMS. A failure of the KMS is recorded, and not thrown.
   *
   * @param held read before this call, so that the KMS has created all its keys
   */
  void run(KeysetSnapshot held, Stream<SigningAlgorithm> algorithms, List<SigningKey> known) {
    Inventory found = Inventory.of(kms, algorithms, known);
    if (Thread.currentThread().isInterrupted()) {
      return; // says nothing about the KMS
    }
    Map<Long, RemoteKey> keys = held.remoteKeys();
    KeysetMetadata metadata = held.metadata();
    Map<Long, String> unusable = new HashMap<>();
    for (KeyMetadata each :
        Stream.concat(Stream.of(metadata.active()), metadata.spare().stream()).toList()) {
      RemoteKey key = keys.get(each.id());
      if (key != null) {
        whyLost(each, key, found).ifPresent(why -> unusable.put(each.id(), why));
      }
    }
    lastSeen.keySet().retainAll(keys.keySet());
    inventory = found;
    lost = LostKeys.in(held, unusable, lastSeen);
    if (!unusable.containsKey(metadata.active().id())) {
      proveActive(metadata.active().id(), keys.get(metadata.active().id()));
    }
  }

  private Optional<String> whyLost(KeyMetadata metadata, RemoteKey key, Inventory found) {
    Optional<Listed> listed = found.find(key.inKms());
    if (listed.filter(it -> it.disabled() == null).isPresent()) {
      lastSeen.put(metadata.id(), clock.instant());
    }
    return found
        .whyUnusable(key.inKms())
        .filter(why -> listed.isPresent() || !kms.mayLagBehind(metadata))
        .filter(why -> kms.refuses(key)); // any list may lag behind a new key
  }

  private void proveActive(long id, @Nullable RemoteKey key) {
    LatchkeyException before = signer.failure();
    Instant now = clock.instant();
    if (before == null && id == provenKey && Durations.isWithin(PROOF_INTERVAL, provenAt, now)) {
      return;
    }
    LatchkeyException failure = key == null ? null : failureOf(key).orElse(null);
    if (key != null && failure != null) {
      if (!Thread.currentThread().isInterrupted()) {
        LatchkeyException ignored = signer.failedToSign(key, failure);
      }
      return;
    }
    signer.recovered(before);
    provenKey = id;
    provenAt = now;
  }

  private Optional<LatchkeyException> failureOf(RemoteKey key) {
    try {
      kms.prove(key);
      return Optional.empty();
    } catch (LatchkeyException ex) {
      return Optional.of(ex);
    }
  }

  Inventory inventory() {
    return inventory;
  }

  /** Returns the active key and the spare if the KMS has lost or disabled them. */
  LostKeys lost() {
    return lost;
  }

  /** Lets all lost keys be replaced, until the next check. */
  void allowReplacement() {
    lost = new LostKeys(lost.reasons(), false);
  }

  boolean isFailing(KeysetMetadata held) {
    return signer.failure() != null || lost.contains(held.active());
  }

  /**
   * Lists the problems of the keys in the KMS.
   *
   * @param promotion when the next key becomes active, if that is known
   */
  List<Problem> problems(KeysetSnapshot held, @Nullable Instant promotion) {
    Inventory found = inventory;

    Optional<Problem> failed = Optional.ofNullable(signer.failure()).map(SIGNING_FAILED::failure);
    // an operator searches for the message that callers get
    Text forCallers = failed.map(it -> Text.of("Calls fail with: %s", it.text())).orElse(Text.NONE);
    Optional<Problem> signing =
        lost.ofActive(held.metadata(), promotion)
            .map(it -> it.with(it.remedy().withText(text -> text.then(forCallers))))
            .findFirst()
            .or(() -> failed);
    return Stream.of(
            signing.stream(),
            lost.ofSpare(held.metadata()),
            found.failures().stream()
                .map(KMS_CHECK_FAILED::failureOfStore)
                .filter(each -> failed.filter(it -> it.finding().equals(each.finding())).isEmpty()),
            found.exportable(held).map(KEY_EXPORTABLE::described))
        .flatMap(problems -> problems)
        .distinct()
        .toList();
  }
}
