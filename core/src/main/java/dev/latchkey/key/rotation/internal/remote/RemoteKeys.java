package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.internal.KeysetEditor;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.RemoteKey;
import dev.latchkey.key.live.internal.RemoteSigner;
import dev.latchkey.key.rotation.KeysetStatus.OpenDestruction;
import dev.latchkey.key.rotation.KeysetStatus.Signing;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The keys of one keyset that are in a KMS, as its owner sees them. Their life cycle is that of all
 * keys: this class creates them, finds those that must be replaced, and destroys them. For a keyset
 * with only local keys, it sends no request. Callers that change anything hold the owner's lock.
 */
public final class RemoteKeys {

  /** The kind of problem of a keyset that cannot sign in its KMS. */
  public static final ProblemKind SIGNING_FAILED = RemoteKeyChecks.SIGNING_FAILED;

  private static final Logger logger = LoggerFactory.getLogger(RemoteKeys.class);

  private final KeysetTemplate template;
  private final boolean createsInKms;
  private final Supplier<KeysetSnapshot> held;
  private final Predicate<KeyMetadata> maySign;
  private final Kms kms;
  private final RemoteSigner signer;
  private final NewKeys newKeys;
  private final RemoteKeyChecks checks;
  private final RemoteDestruction destruction;

  private volatile boolean replacesCompromisedKeys;
  private volatile boolean wasChecked;

  /**
   * Sends no request.
   *
   * @param createsInKms whether new keys are created in the KMS
   * @param held the generation in use
   * @param maySign whether an instance, even a stale one, may sign with a key now
   */
  public RemoteKeys(
      KeysetId keyset,
      KeysetTemplate template,
      boolean createsInKms,
      KeyEncryptionKeys keyEncryptionKeys,
      RemoteSigner signer,
      Supplier<KeysetSnapshot> held,
      Predicate<KeyMetadata> maySign,
      Clock clock) {
    this.template = template;
    this.createsInKms = createsInKms;
    this.held = held;
    this.maySign = maySign;
    this.signer = signer;
    this.kms = new Kms(keyset, keyEncryptionKeys, clock);
    this.newKeys = new NewKeys(kms, clock);
    this.checks = new RemoteKeyChecks(kms, signer, clock);
    this.destruction = new RemoteDestruction(kms);
    signer.signWith(kms::sign);
  }

  /**
   * Fails startup, before anything is created, if the KMS cannot hold the new keys.
   *
   * @throws LatchkeyException if it lacks the algorithm, or denies access
   */
  public void requireSupported() {
    if (createsInKms) {
      kms.requireSupported(template.signingAlgorithm().orElseThrow(), template.family());
    }
  }

  /**
   * Replaces the keys of a moved keyset that stayed in its previous KMS. Their signatures stay
   * valid. The new key signs immediately, since no instance follows this store yet.
   */
  public void replaceLeftBehind(KeysetEditor first, Duration propagation) {
    if (first.inKms(KeyState.PENDING).filter(this::isElsewhere).isPresent()) {
      first.replaceSpare(template, propagation);
    }
    if (first.inKms(KeyState.ACTIVE).filter(this::isElsewhere).isPresent()) {
      if (!first.hasSpare()) { // an emergency did not wait for one
        first.addSpare(template, propagation);
      }
      first.promoteSpare().addSpare(template, propagation);
    }
  }

  private boolean isElsewhere(SigningKey key) {
    return kms.find().isEmpty() || !kms.lists(key);
  }

  /** Lets the KMS create the keys that a generation adds, if they belong there. */
  public void complete(KeysetEditor next) {
    KeysetMetadata keys = held.get().metadata();
    if (createsInKms && KeyLife.awaitsReplacement(keys)) {
      newKeys.distrustKeysBefore(
          keys.keys().stream().filter(KeyMetadata::compromised).map(KeyMetadata::id).toList());
      complete(
          next,
          replacesCompromisedKeys
              ? NewKeys.Occasion.COMPROMISE
              : NewKeys.Occasion.AFTER_COMPROMISE);
    } else {
      complete(next, NewKeys.Occasion.ROTATION);
    }
  }

  private void complete(KeysetEditor next, NewKeys.Occasion occasion) {
    if (createsInKms) {
      next.createInKms((id, made) -> newKeys.next(id, made, next.inKms(), occasion));
    }
  }

  /**
   * Completes the first generation, as {@link #complete(KeysetEditor)} does for later generations.
   */
  public void completeFirst(KeysetEditor first) {
    complete(first, NewKeys.Occasion.STARTUP);
  }

  /** Whether changes of the keyset are too urgent to wait for a new key of the KMS. */
  public boolean isEmergency() {
    KeysetMetadata keys = held.get().metadata();
    return createsInKms
        && (replacesCompromisedKeys
            || keys.active().compromised()
            || keys.spare().isEmpty()
            || checks.isFailing(keys));
  }

  /** Runs an operator's request to replace compromised keys. */
  public <T> T duringCompromise(Supplier<T> task) {
    replacesCompromisedKeys = true;
    try {
      return task.get();
    } finally {
      replacesCompromisedKeys = false;
    }
  }

  /** Compares the keyset with the KMS, and changes neither. Never throws because of the KMS. */
  public void check() {
    if (isLocal()) {
      return;
    }
    wasChecked = true;
    KeysetSnapshot now = held.get();
    checks.run(
        now,
        Stream.concat(
            known(now).stream().map(SigningKey::algorithm),
            createsInKms ? template.signingAlgorithm().stream() : Stream.empty()),
        known(now));
  }

  /**
   * Checks the keys in the KMS for an operator who asks to replace lost keys, however many were
   * lost before.
   */
  public void checkForOperator() {
    check();
    checks.allowReplacement();
    newKeys.resetWait();
  }

  /** Removes what the last check found and must not exist. The generation must be the newest. */
  public void cleanUp() {
    if (isLocal()) {
      return;
    }
    KeysetSnapshot now = held.get();
    destruction.follow(now, checks.inventory(), needed(now));
    try {
      newKeys.follow(known(now));
    } catch (LatchkeyException ex) {
      logger.debug("Keyset {}: an unused key remains: {}", kms.keyset().name(), ex.getMessage());
    }
  }

  /**
   * The keys that are lost, and a local spare that would delay the move into the KMS, unless it has
   * to replace a compromised key.
   */
  public Set<Long> unfit() {
    if (!createsInKms || held.get().metadata().active().compromised()) {
      return checks.lost().replaceable();
    }
    KeysetSnapshot now = held.get();
    Set<Long> unfit = new HashSet<>(checks.lost().replaceable());
    now.metadata()
        .spare()
        .filter(spare -> !now.remoteKeys().containsKey(spare.id()))
        .ifPresent(spare -> unfit.add(spare.id()));
    return unfit;
  }

  /**
   * Proves that the spare signs, before it is promoted.
   *
   * @throws LatchkeyException if it does not
   */
  public void proveSpare() {
    KeysetSnapshot now = held.get();
    now.metadata().spare().map(spare -> now.remoteKeys().get(spare.id())).ifPresent(kms::prove);
  }

  /** Whether a key is in the KMS, or is being destroyed there. */
  public boolean contains(long id) {
    KeysetSnapshot now = held.get();
    return now.destroyedInKms().containsKey(id) || now.remoteKeys().containsKey(id);
  }

  /** Destroys a key in the KMS, after it was removed from the keyset. */
  public Erased destroy(long id, boolean onTrust) {
    KeysetSnapshot now = held.get();
    SigningKey key = Objects.requireNonNull(now.destroyedInKms().get(id));
    if (now.metadata().find(id).filter(kms::mayLagBehind).isPresent() && !kms.lists(key)) {
      throw new OperatorNeededException(
          "%s is so new that the KMS may not know it yet".formatted(key), List.of());
    }
    return destruction.destroy(key, needed(now), onTrust);
  }

  /** The destructions that were complete until the KMS was restored. */
  public Map<Long, OpenDestruction> reopenedDestructions() {
    return destruction.reopened();
  }

  /**
   * Lists the problems of the keys in the KMS.
   *
   * @param promotion when the next key becomes active, if that is the next step
   */
  public List<Problem> problems(@Nullable Instant promotion) {
    return isLocal() ? List.of() : checks.problems(held.get(), promotion);
  }

  /** Returns the status of signing; null if the keyset does not sign in a KMS. */
  public @Nullable Signing status() {
    if (isLocal()) {
      return null;
    }
    KeysetSnapshot now = held.get();
    List<SigningKey> known = known(now);
    if (!createsInKms && known.isEmpty()) {
      return null;
    }
    Map<Long, RemoteKey> remote = now.remoteKeys();
    Map<Long, String> locations = new LinkedHashMap<>();
    for (KeyMetadata key : now.metadata().keys()) {
      RemoteKey found = remote.get(key.id());
      if (key.state() != KeyState.DESTROYED) {
        locations.put(key.id(), found == null ? Signing.LOCAL : found.inKms().reference());
      }
    }
    return new Signing(
        locations,
        checks.inventory().unused(known),
        checks.isFailing(now.metadata()),
        signer.signatures(),
        signer.failures());
  }

  /** Whether the keyset has had nothing to do with a KMS since startup, as most keysets. */
  private boolean isLocal() {
    return !createsInKms
        && !wasChecked
        && held.get().destroyedInKms().isEmpty()
        && held.get().remoteKeys().isEmpty();
  }

  private static List<SigningKey> known(KeysetSnapshot keyset) {
    return Stream.concat(
            keyset.remoteKeys().values().stream().map(RemoteKey::inKms),
            keyset.destroyedInKms().values().stream())
        .toList();
  }

  private List<SigningKey> needed(KeysetSnapshot keyset) {
    Map<Long, RemoteKey> remote = keyset.remoteKeys();
    return keyset.metadata().keys().stream()
        .filter(key -> remote.containsKey(key.id()))
        .filter(key -> key.state() == KeyState.PENDING || maySign.test(key))
        .map(key -> Objects.requireNonNull(remote.get(key.id())).inKms())
        .toList();
  }
}
