package dev.latchkey.key.rotation.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.internal.KeysetLoader;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.document.internal.RolledBackException;
import dev.latchkey.key.document.internal.UnopenedDocumentException;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.References.Found;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.ReferenceSource;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the application's data allows a step of one keyset.
 *
 * <p>A database may take long to answer, so it is asked before the keyset is locked, and not on the
 * thread that refreshes it. The result is handed to the one attempt that follows, as {@link
 * Findings}, and is void if the keyset has changed meanwhile.
 */
public final class DataChecks implements DataReencryption.Keyset {

  private final FollowedKeyset keyset;
  private final KeysetLoader store;
  private final References references;
  private final RegisteredData registered;
  private final Uniqueness uniqueness;
  private volatile @Nullable DataReencryption reencryption;
  private volatile boolean postponed;

  /**
   * What one attempt to take steps knows about the data.
   *
   * @param mayAsk whether it may wait for a database to find out more
   * @param generation the generation of the keyset before the database was asked
   * @param key the key that was counted; null if the question was whether the keyset may rotate
   * @param needed why that key is still needed, or null
   */
  record Findings(boolean mayAsk, long generation, @Nullable Long key, @Nullable Block needed) {

    static final Findings NONE = new Findings(false, -1, null, null);
    static final Findings ASK = new Findings(true, -1, null, null);

    Findings orAsk() {
      return new Findings(true, generation, key, needed);
    }
  }

  DataChecks(
      KeysetDefinition definition,
      FollowedKeyset keyset,
      KeysetLoader store,
      ReferenceNames names,
      Clock clock) {
    this.keyset = keyset;
    this.store = store;
    this.references = new References(keyset.id(), clock);
    this.registered = new RegisteredData(keyset, references, names, clock);
    this.uniqueness = new Uniqueness(definition.template().family(), references, registered, clock);
  }

  References references() {
    return references;
  }

  RegisteredData registered() {
    return registered;
  }

  /** Keeps keys in use from now on as long as the source counts references to them. */
  public void add(ReferenceSource source) {
    references.add(source);
  }

  /** Whether this instance counts no data for the keyset. */
  public boolean isEmpty() {
    return references.isEmpty();
  }

  /** Adds the names of data from the store that the keyset was moved out of. */
  public void inherit(ReferenceNames.Names names) {
    registered.inherit(names);
  }

  /**
   * Declares that all data was added. Until then, no key ends.
   *
   * @return whether there are names for {@link #follow()} to store
   */
  public boolean complete() {
    registered.complete();
    return registered.hasNames();
  }

  /**
   * Stores the names of this instance's data and reads those of all, unless that is done. Never
   * throws because of the store: the next refresh tries again.
   */
  public void follow() {
    follow(Findings.NONE);
  }

  public void reencryptWith(DataReencryption reencryption) {
    this.reencryption = reencryption;
  }

  boolean isReencrypted() {
    return reencryption != null;
  }

  KeysetStatus.@Nullable Reencryption reencryptionStatus() {
    DataReencryption job = reencryption;
    return job == null ? null : job.status();
  }

  @Nullable LatchkeyException reencryptionFailure() {
    DataReencryption job = reencryption;
    return job == null ? null : job.failure();
  }

  void reencrypt(String by) {
    DataReencryption job = reencryption;
    if (job == null) {
      throw new Block(
              "no stored data is registered for re-encryption",
              "Add dev.latchkey:latchkey-reencryption, and declare a bean of type Reencryption for each"
                  + " column that is encrypted with the keyset.")
          .refusal(keyset.id());
    }
    job.start(by);
  }

  /** Keeps up what the status shows. Accesses the store and the database only if needed. */
  void follow(Findings findings) {
    if (uniqueness.isOutdated()) {
      if (findings.mayAsk()) {
        uniqueness.ask();
      } else {
        postponed = true;
      }
    }
    registered.follow();
  }

  /** Whether something was left undone since the last call, because it needs a database. */
  boolean takePostponed() {
    boolean was = postponed;
    postponed = false;
    return was;
  }

  /** Counts the references to a key now. */
  Findings count(long key) {
    long generation = keyset.generation();
    Optional<Found> found = references.to(key);
    DataReencryption job = reencryption;
    if (job != null
        && found.filter(it -> !it.failed() && it.source().unique() != null).isPresent()) {
      job.referencesRemain(key);
    }
    return new Findings(false, generation, key, found.map(Found::block).orElse(null));
  }

  /** Asks for unique constraints now. */
  Findings askForUniqueness() {
    long generation = keyset.generation();
    if (uniqueness.hasColumns()) {
      uniqueness.ask();
    }
    return new Findings(false, generation, null, null);
  }

  /** Whether {@link #needFor} may be called. If not, the step is postponed. */
  boolean canTell(long key, Findings findings) {
    boolean can =
        findings.mayAsk()
            || references.isEmpty()
            || isAbout(key, findings)
            || references.found().contains(key);
    if (!can) {
      postponed = true;
    }
    return can;
  }

  /** Why a key may still be needed: data has references to it, or cannot be counted here. */
  Optional<Block> needFor(long key, Findings findings) {
    Optional<Block> counted =
        isAbout(key, findings)
            ? Optional.ofNullable(findings.needed())
            : references
                .last(key)
                .filter(recent -> !findings.mayAsk())
                .map(Found::block)
                .or(() -> Optional.ofNullable(count(key).needed()));
    return counted.or(registered::verify);
  }

  private boolean isAbout(long key, Findings findings) {
    return findings.generation() == keyset.generation() && Long.valueOf(key).equals(findings.key());
  }

  /** Whether no unique index prevents a rotation now. If that needs a database, it is postponed. */
  boolean allowsRotation(Findings findings) {
    if (!uniqueness.matters()) {
      return true;
    }
    boolean answered = findings.generation() == keyset.generation() && findings.key() == null;
    if (!answered && uniqueness.hasColumns()) {
      if (!findings.mayAsk()) {
        postponed = true;
        return false;
      }
      uniqueness.ask();
    }
    registered.exchange();
    return uniqueness.obstacle().isEmpty();
  }

  Uniqueness uniqueness() {
    return uniqueness;
  }

  /** What an operator has to do about the data. */
  List<String> attention() {
    List<String> texts = new ArrayList<>();
    registered.attention().ifPresent(texts::add);
    uniqueness.attention().ifPresent(texts::add);
    for (KeyMetadata key : metadata().keys()) {
      references.last(key.id()).flatMap(found -> attention(key, found)).ifPresent(texts::add);
    }
    DataReencryption job = reencryption;
    if (job != null) {
      texts.addAll(job.attention());
    }
    return texts;
  }

  private static Optional<String> attention(KeyMetadata key, Found found) {
    if (key.destruction() != null) {
      return Optional.empty(); // shown as an open destruction
    }
    Block block = found.block();
    if (found.failed()) {
      return Optional.of("%s. %s".formatted(block.reason(), block.fix()));
    }
    return key.state() == KeyState.DESTROY_SCHEDULED
        ? Optional.of(
            "%s, which is scheduled for destruction. Send \"cancel-destroy\", then re-encrypt them."
                .formatted(block.reason()))
        : Optional.empty();
  }

  @Override
  public KeysetMetadata metadata() {
    return keyset.metadata();
  }

  /** Changes nothing, so that it needs no lock: a refresh reports a rollback. */
  @Override
  public boolean isStored() {
    KeysetSnapshot held = keyset.held().snapshot();
    try {
      return store.load(keyset.id(), held).filter(it -> it.snapshot().succeeds(held)).isPresent();
    } catch (RolledBackException | UnopenedDocumentException ex) {
      return false;
    }
  }

  @Override
  public Set<String> missingData() {
    return registered.missing().entrySet().stream()
        .filter(each -> each.getValue() != Kind.COUNTED)
        .map(each -> each.getKey())
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public Set<String> ownData() {
    return references.listed().keySet();
  }

  @Override
  public void readData() {
    registered.exchange();
    if (registered.failure() instanceof StoreUnavailableException outage) {
      throw outage;
    }
  }

  @Override
  public void reencrypted() {
    references.expire();
  }
}
