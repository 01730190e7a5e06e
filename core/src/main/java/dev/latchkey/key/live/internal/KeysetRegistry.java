package dev.latchkey.key.live.internal;

import com.google.crypto.tink.prf.Prf;
import com.google.crypto.tink.prf.PrfSet;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.problem.MissingKeys;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.Reencryptor;
import java.security.GeneralSecurityException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The keysets of one application by name: the generation of each that is in use, and primitives
 * that stay the same objects while their keys change.
 */
public final class KeysetRegistry {

  private final Map<String, Entry> entries;

  private volatile boolean problemsAreListed;
  private volatile @Nullable String adviceOnUnknownKeys;
  private final AbsentKeysets absent = new AbsentKeysets();

  private volatile Predicate<String> unknownKey = name -> false;

  public KeysetRegistry(Map<String, PrimitiveFamily> families) {
    this(families, Map.of());
  }

  /**
   * @param families the family of each keyset, by name
   * @param access what the application may do with each keyset, by name; everything by default
   */
  public KeysetRegistry(Map<String, PrimitiveFamily> families, Map<String, KeysetAccess> access) {
    Map<String, Entry> named = new LinkedHashMap<>();
    families.forEach(
        (name, family) ->
            named.put(
                name,
                new Entry(
                    new LiveKeyset(
                        family,
                        access.getOrDefault(name, KeysetAccess.OWN).interfaces(family),
                        () -> absent.create(name) || unknownKey.test(name),
                        keyId -> failed(name, keyId)),
                    new EndedKeys(name, System::nanoTime, this::problemsAreListed))));
    this.entries = Collections.unmodifiableMap(named);
  }

  /** The names of all keysets, in the order of configuration. */
  public Set<String> names() {
    return entries.keySet();
  }

  /**
   * The primitive of a keyset: the same object each time, valid for the life of the application.
   *
   * @throws LatchkeyException if there is no such keyset, or it does not support the type
   */
  public <P> P primitive(String name, Class<P> type) {
    return entry(name).live.primitive(type);
  }

  /** The same primitive for re-encryption: its decryptions do not count as uses of a key. */
  public <P> P primitiveToReencrypt(String name, Class<P> type) {
    return entry(name).live.primitiveToReencrypt(type);
  }

  /**
   * Re-encrypts the ciphertexts of a keyset.
   *
   * @throws LatchkeyException if there is no such keyset, if its ciphertexts carry no key id, or if
   *     only its public half is held
   * @throws IllegalStateException if it has not been loaded yet
   */
  public Reencryptor reencryptor(String name) {
    Reencryptor reencryptor =
        new KeysetReencryptor(name, entry(name).live, key -> isMissing(name, key));
    if (!absent.contains(name)) {
      long ignored = reencryptor.primaryKeyId(); // fails early if its ciphertexts carry no id
    }
    return reencryptor;
  }

  /** The keysets whose creation waits until they are used, or until startup ends. */
  public AbsentKeysets absent() {
    return absent;
  }

  /**
   * The generation of a keyset that is in use.
   *
   * @throws LatchkeyException if there is no such keyset
   * @throws IllegalStateException if it has not been loaded yet
   */
  public KeysetSnapshot snapshot(String name) {
    KeysetSnapshot snapshot = entry(name).snapshot;
    if (snapshot == null) {
      absent.create(name);
      snapshot = entry(name).snapshot;
    }
    if (snapshot == null) {
      throw new IllegalStateException("Keyset %s is not loaded".formatted(name));
    }
    return snapshot;
  }

  /**
   * The functions of a PRF keyset, all from one generation.
   *
   * @param nextId the spare, or the active key while there is no spare
   */
  public record Prfs(Map<Integer, Prf> byId, int activeId, int nextId) {}

  /** The functions that are in use. Two calls of the live primitive may see two generations. */
  public Prfs prfs(String name) throws GeneralSecurityException {
    Generation generation = entry(name).live.generation();
    Map<Integer, Prf> all = ((PrfSet) generation.primitive(0)).getPrfs();
    int active = (int) generation.activeId();
    long spare = generation.spareId();
    return new Prfs(all, active, spare == KeyIds.NONE ? active : (int) spare);
  }

  /** What signs while the active key of a keyset is in a KMS. */
  public RemoteSigner signer(String name) {
    return entry(name).live.signer();
  }

  public UsageCounters usage(String name) {
    return entry(name).live.usage();
  }

  /** Whether it is counted when a key decrypts or verifies: only if its output carries its id. */
  public boolean countsUsesOf(String name, long keyId) {
    return entry(name).live.generation().identifies(keyId);
  }

  /** Signs and verifies the bytes of tokens with a keyset for JWTs. */
  public TokenSignatures tokenSignatures(String name) {
    return entry(name).live.tokenSignatures();
  }

  /**
   * Calls {@code handler} when something to decrypt or verify names a key that its keyset does not
   * hold. The handler receives the keyset's name, runs on the calling thread, must not perform I/O,
   * and returns whether to try again.
   */
  public void onUnknownKey(Predicate<String> handler) {
    unknownKey = handler;
  }

  /** Calls {@code listener} with each snapshot once it is in use, on the publishing thread. */
  public void addListener(String name, Consumer<KeysetSnapshot> listener) {
    entry(name).listeners.add(listener);
  }

  /**
   * Brings a snapshot into use: every primitive of the keyset uses it from now on. The caller must
   * ensure that it may replace the current one.
   */
  public void publish(String name, KeysetSnapshot snapshot) {
    entry(name).publish(snapshot);
  }

  /**
   * Notes that the template is a {@code RAW} variant: a key without a {@code kid} signs without.
   */
  public void useRawTemplate(String name) {
    entry(name).live.useRawTemplate();
  }

  /**
   * What recently failed to decrypt because its key is disabled or scheduled for destruction, with
   * the remedy, by key. To reject old signatures and tokens is what those states are for.
   */
  public Map<Long, Problem> rejections(String name) {
    if (!encrypts(name)) {
      return entry(name).ended.lostIndexes(snapshot(name).metadata());
    }
    Map<Long, Problem> recent = new TreeMap<>(entry(name).ended.recent(snapshot(name).metadata()));
    recent.replaceAll(
        (key, found) -> isMissing(name, key) ? found.with(MissingKeys.REMEDY) : found);
    return recent;
  }

  /** Lets every primitive of a loaded keyset throw, because its keys are only substitutes. */
  public void refuseUse(String name, LatchkeyException reason) {
    entry(name).live.refuseUse(reason);
    entry(name).live.swap(snapshot(name));
  }

  /** Throws as the primitives of a keyset do after {@link #refuseUse}. */
  public void requireUsable(String name) {
    entry(name).live.requireUsable();
  }

  /** Declares that the data of a keyset may have keys of another store, as a copy of production. */
  public void expectOtherKeys(String name) {
    entry(name).expectsOtherKeys = true;
  }

  /** Sets what to do about data of an unknown key, for a store in which that has a usual cause. */
  public void adviseOnUnknownKeys(String advice) {
    adviceOnUnknownKeys = advice;
  }

  /** A sentence without its period; empty unless it was {@linkplain #adviseOnUnknownKeys set}. */
  public Optional<String> adviceOnUnknownKeys() {
    return Optional.ofNullable(adviceOnUnknownKeys);
  }

  /**
   * Whether a key that the data of a keyset names is probably in another store: no keyset of this
   * application has ever had it, and that is not expected.
   */
  public boolean isMissing(String name, long key) {
    return key != KeyIds.NONE
        && !entry(name).expectsOtherKeys
        && entries.values().stream()
            .map(each -> each.snapshot)
            .noneMatch(keys -> keys != null && keys.metadata().state(key).isPresent());
  }

  /** Adds a check that throws while this instance must not write or search a keyset's indexes. */
  public void guardIndexes(String name, Runnable guard) {
    entry(name).indexGuards.add(guard);
  }

  /** Runs those checks, which perform no I/O. */
  public void requireIndexKeys(String name) {
    entry(name).indexGuards.forEach(Runnable::run);
  }

  /** Notes that a run has computed all stored indexes of a keyset again. */
  public void indexesComputed(String name) {
    if (!encrypts(name)) {
      entry(name).ended.forgetLoss();
    }
  }

  public boolean encrypts(String name) {
    PrimitiveFamily family = entry(name).live.family();
    return family.canReencrypt() || family == PrimitiveFamily.STREAMING_AEAD;
  }

  /**
   * Notes an index, or a ciphertext that did not decrypt, in the application's own storage. Unlike
   * one that a client may have sent, it is among the {@link #rejections} if its key is destroyed or
   * unknown.
   */
  public void storedDataFailed(String name, byte[] ciphertext) {
    long id = KeyIds.ofPrefix(ciphertext);
    if (id != KeyIds.NONE) {
      entry(name).ended.storedDataFailed(snapshot(name).metadata(), id);
    }
  }

  /** If a ciphertext names a key that does nothing: that key, its state and the remedy. */
  public Optional<String> endedKeyOf(String name, byte[] ciphertext) {
    long id = KeyIds.ofPrefix(ciphertext);
    KeysetSnapshot snapshot = snapshot(name);
    return id == KeyIds.NONE || snapshot.isEnabled(id)
        ? Optional.empty()
        : EndedKeys.reason(snapshot.metadata(), id)
            .map(reason -> "key %s of keyset %s is %s".formatted(id, name, reason));
  }

  /** Whether a list of problems logs what it shows. A test slice and the command have none. */
  public boolean problemsAreListed() {
    return problemsAreListed;
  }

  public void problemsAreListed(boolean listed) {
    problemsAreListed = listed;
  }

  private void failed(String name, long keyId) {
    Entry entry = entry(name);
    KeysetSnapshot snapshot = entry.snapshot;
    if (snapshot != null && keyId != KeyIds.NONE) {
      entry.ended.failed(snapshot.metadata(), keyId);
    }
  }

  private Entry entry(String name) {
    Entry entry = entries.get(name);
    if (entry == null) {
      throw new LatchkeyException(
          "There is no keyset '%s'".formatted(name),
          entries.isEmpty()
              ? "No keyset is configured."
              : "Configured keysets: " + String.join(", ", entries.keySet()) + ".");
    }
    return entry;
  }

  private static final class Entry {

    private final LiveKeyset live;

    private final EndedKeys ended;
    private final List<Runnable> indexGuards = new CopyOnWriteArrayList<>();

    private final List<Consumer<KeysetSnapshot>> listeners = new CopyOnWriteArrayList<>();

    private volatile @Nullable KeysetSnapshot snapshot;

    private volatile boolean expectsOtherKeys;

    private Entry(LiveKeyset live, EndedKeys ended) {
      this.live = live;
      this.ended = ended;
    }

    private synchronized void publish(KeysetSnapshot next) {
      live.swap(next);
      this.snapshot = next;
      listeners.forEach(listener -> listener.accept(next));
    }
  }
}
