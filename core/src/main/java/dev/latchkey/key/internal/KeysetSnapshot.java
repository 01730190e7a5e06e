package dev.latchkey.key.internal;

import com.google.crypto.tink.Key;
import com.google.crypto.tink.KeyStatus;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.Parameters;
import com.google.crypto.tink.PrivateKey;
import com.google.crypto.tink.aead.AeadKey;
import com.google.crypto.tink.daead.DeterministicAeadKey;
import com.google.crypto.tink.hybrid.HybridPublicKey;
import com.google.crypto.tink.mac.MacKey;
import com.google.crypto.tink.signature.SignaturePublicKey;
import com.google.crypto.tink.util.Bytes;
import dev.latchkey.key.DestroyedKeys;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.SigningKey;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One opened generation of a keyset, with its key material: immutable, and never printed.
 *
 * @param metadata the metadata of all keys, with every time completed
 * @param handle the Tink keyset of all keys that are not destroyed; its primary is the active key
 * @param generation the store's version of the document; the first is 1
 * @param createdAt when the store accepted this generation, by the store's clock
 * @param destroyedInKms the newest destroyed keys that were in a KMS, by id, oldest first: a
 *     destruction needs them to proceed, and a restore of the KMS can make them exist again
 */
@AccessesKeyMaterial
public record KeysetSnapshot(
    KeysetMetadata metadata,
    KeysetHandle handle,
    long generation,
    Instant createdAt,
    Map<Long, SigningKey> destroyedInKms) {

  public KeysetSnapshot(
      KeysetMetadata metadata, KeysetHandle handle, long generation, Instant createdAt) {
    this(metadata, handle, generation, createdAt, Map.of());
  }

  /** A draft that the store accepted as {@code generation}, with its times completed. */
  public static KeysetSnapshot of(KeysetDraft draft, long generation, Instant createdAt) {
    return new KeysetSnapshot(
        draft.metadata().with(key -> KeyLife.complete(key, createdAt)),
        draft.handle(),
        generation,
        createdAt,
        draft.destroyedInKms());
  }

  public KeysetSnapshot with(UnaryOperator<KeysetMetadata> change) {
    return new KeysetSnapshot(
        change.apply(metadata), handle, generation, createdAt, destroyedInKms);
  }

  /**
   * This generation with its compromised keys treated as this instance is configured. The instance
   * that wrote it may be configured otherwise, as during a rolling deployment.
   *
   * @param reject whether a compromised key does nothing, instead of still decrypting and verifying
   */
  public KeysetSnapshot rejectCompromised(boolean reject) {
    return withStatus((key, status) -> KeysetEditor.status(key.state(), reject));
  }

  /** Whether none of its compromised keys still decrypts or verifies. */
  @SuppressWarnings("ReferenceEquality") // an unchanged snapshot is the same object
  public boolean rejectsCompromised() {
    return rejectCompromised(true) == this;
  }

  /**
   * This generation for an instance that knew some {@linkplain KeyLife#keptSince kept} keys as
   * destroyed: there, they stay so and do nothing. Never written.
   */
  public KeysetSnapshot stillDestroyed(Set<Long> ids) {
    if (ids.isEmpty()) {
      return this;
    }
    return with(all -> all.with(key -> ids.contains(key.id()) ? KeyLife.destroyedAgain(key) : key))
        .withStatus((key, status) -> ids.contains(key.id()) ? KeyStatus.DISABLED : status);
  }

  /** The algorithm and sizes of the active key, which reveal nothing about its bytes. */
  public Parameters activeParameters() {
    return handle.getPrimary().getKey().getParameters();
  }

  /** The keys that are in a KMS and not destroyed, by id. They hold nothing secret. */
  public Map<Long, RemoteKey> remoteKeys() {
    return TinkKeys.remoteKeys(handle);
  }

  /** Returns the bytes with which all outputs of a key begin, in hexadecimal; empty if none do. */
  public Optional<String> outputPrefix(long id) {
    Key key = keys().get((int) id);
    Bytes prefix =
        switch (key instanceof PrivateKey pair ? pair.getPublicKey() : key) {
          case AeadKey aead -> aead.getOutputPrefix();
          case DeterministicAeadKey aead -> aead.getOutputPrefix();
          case HybridPublicKey hybrid -> hybrid.getOutputPrefix();
          case MacKey mac -> mac.getOutputPrefix();
          case SignaturePublicKey signature -> signature.getOutputPrefix();
          case null, default -> Bytes.copyFrom(new byte[0]);
        };
    return Optional.of(HexFormat.of().formatHex(prefix.toByteArray())).filter(it -> !it.isEmpty());
  }

  /** Whether a key decrypts or verifies. */
  public boolean isEnabled(long id) {
    return IntStream.range(0, handle.size())
        .mapToObj(handle::getAt)
        .anyMatch(key -> key.getId() == (int) id && key.getStatus().equals(KeyStatus.ENABLED));
  }

  /** This generation with a key that it has destroyed, kept from an earlier one. */
  public KeysetSnapshot keeping(long id, KeysetSnapshot earlier, Instant at) {
    KeyMetadata key = earlier.metadata.find(id).orElseThrow();
    Instant compromisedAt =
        metadata.find(id).map(it -> it.times().get(KeyState.COMPROMISED)).orElse(null);
    KeyMetadata kept =
        KeyLife.kept(compromisedAt == null ? key : KeyLife.markCompromised(key, compromisedAt), at);
    KeysetMetadata with =
        new KeysetMetadata(
            metadata.owner(),
            metadata.name(),
            metadata.operation(),
            Stream.concat(Stream.of(kept), metadata.keys().stream().filter(it -> it.id() != id))
                .toList(),
            DestroyedKeys.of(metadata.destroyed().stream().filter(it -> it != id)),
            metadata.restores());
    Key bytes = Objects.requireNonNull(earlier.keys().get((int) id));
    return with(
        with,
        KeysetHandle.newBuilder(handle)
            .addEntry(KeysetHandle.importKey(bytes).withFixedId((int) id)));
  }

  private KeysetSnapshot withStatus(BiFunction<KeyMetadata, KeyStatus, KeyStatus> change) {
    KeysetHandle.Builder changed = KeysetHandle.newBuilder(handle);
    boolean differs = false;
    for (int i = 0; i < handle.size(); i++) {
      KeysetHandle.Entry entry = handle.getAt(i);
      KeyStatus status =
          metadata
              .find(Integer.toUnsignedLong(entry.getId()))
              .map(key -> change.apply(key, entry.getStatus()))
              .orElse(entry.getStatus());
      differs |= !status.equals(entry.getStatus());
      changed.getAt(i).setStatus(status);
    }
    return differs ? with(metadata, changed) : this;
  }

  private KeysetSnapshot with(KeysetMetadata described, KeysetHandle.Builder keys) {
    try {
      return new KeysetSnapshot(described, keys.build(), generation, createdAt, destroyedInKms);
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException("Tink could not change the keys", ex);
    }
  }

  /**
   * Whether this can follow {@code held}: it contains every key, possibly destroyed, as the same
   * key, and moves none back in its life. Anything else is a rollback or a fork. The generation may
   * only decrease if the keyset was restored in between, which may also have made an older key
   * active again, or {@linkplain KeyLife#keptSince kept} the bytes of a destroyed one.
   */
  public boolean succeeds(KeysetSnapshot held) {
    return this == held
        || isNotBefore(held)
            && sameKeys(held)
            && remembers(held.metadata)
            && held.metadata.keys().stream()
                .allMatch(
                    key ->
                        metadata.destroyed().contains(key.id())
                            || metadata
                                .find(key.id())
                                .filter(next -> follows(next, key, held.metadata.restores()))
                                .isPresent());
  }

  /** Whether a generation {@linkplain #succeeds succeeds} this, as far as its metadata shows. */
  public boolean mayPrecede(KeysetMetadata next, long nextGeneration, Instant writtenAt) {
    KeysetMetadata completed = next.with(key -> KeyLife.complete(key, writtenAt));
    return new KeysetSnapshot(completed, handle, nextGeneration, writtenAt).succeeds(this);
  }

  /** Whether none of these keys came back. A restore may have to erase them again. */
  private boolean remembers(KeysetMetadata held) {
    DestroyedKeys before = held.destroyed();
    return before.equals(metadata.destroyed())
        || before.stream()
            .allMatch(
                id ->
                    metadata.destroyed().contains(id)
                        || metadata
                            .find(id)
                            .filter(
                                key ->
                                    key.state() == KeyState.DESTROYED
                                        || isKeptByRestore(key, held.restores()))
                            .isPresent());
  }

  private boolean isNotBefore(KeysetSnapshot held) {
    long more = metadata.restores() - held.metadata.restores();
    return more > 0 || (more == 0 && generation >= held.generation);
  }

  /** Whether every id still identifies the same key. */
  public boolean sameKeys(KeysetSnapshot held) {
    Map<Integer, Key> before = held.keys();
    return keys().entrySet().stream()
        .allMatch(
            now ->
                !before.containsKey(now.getKey())
                    || before.get(now.getKey()).equalsKey(now.getValue()));
  }

  private Map<Integer, Key> keys() {
    return IntStream.range(0, handle.size())
        .mapToObj(handle::getAt)
        .collect(Collectors.toMap(KeysetHandle.Entry::getId, KeysetHandle.Entry::getKey));
  }

  private boolean follows(KeyMetadata next, KeyMetadata held, long restoresBefore) {
    boolean activeAgain =
        metadata.restores() > restoresBefore
            && next.state() == KeyState.ACTIVE
            && held.state() != KeyState.DESTROYED;
    return (activeAgain
            || isKeptByRestore(next, restoresBefore)
            || KeyLife.age(next.state()) >= KeyLife.age(held.state()))
        && (next.compromised() || !held.compromised());
  }

  private boolean isKeptByRestore(KeyMetadata key, long restoresBefore) {
    return metadata.restores() > restoresBefore && KeyLife.isKept(key);
  }

  @Override
  public String toString() {
    return "KeysetSnapshot[%s/%s, generation=%s, keys=%s]"
        .formatted(metadata.owner(), metadata.name(), generation, metadata.keys().size());
  }
}
