package dev.latchkey.sealed.internal;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.Random;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Printable;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.internal.PinnedKeyEncryptionKeys;
import dev.latchkey.key.envelope.internal.DataKeys;
import dev.latchkey.key.envelope.internal.EnvelopeAead;
import dev.latchkey.key.envelope.internal.WrappedKey;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.rotation.RotationRefusedException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * Wraps keysets with master keys. A keyset keeps its master key until an operator rewraps it, so no
 * deployment or rollback changes who can open it.
 */
@AccessesKeyMaterial
public final class MasterKeyKms implements PinnedKeyEncryptionKeys {

  private static final int DATA_KEY_BYTES = 32;

  private final Supplier<MasterKeys> configured;

  /** Read on first need: a keyset that was imported long ago needs no key. */
  private final Supplier<MasterKeys> keys;

  private final Supplier<Optional<SealedFile>> sealedFile;

  private final Map<KeysetId, EnvelopeAead> envelopes = new ConcurrentHashMap<>();

  /** The ID of the key that a new process needs for each keyset. Never chooses a key to wrap. */
  private final Map<KeysetId, String> inStore = new ConcurrentHashMap<>();

  /** What the documents that this process opened or wrote say about earlier keys. */
  private final Set<Rewrap> rewraps = ConcurrentHashMap.newKeySet();

  private record Rewrap(KeysetId keyset, String from, String to) {}

  MasterKeyKms(Supplier<MasterKeys> configured, Supplier<Optional<SealedFile>> sealedFile) {
    this.configured = configured;
    this.keys = SingletonSupplier.of(configured)::obtain;
    this.sealedFile = sealedFile;
  }

  /** The KMS of an application. Reads nothing yet. */
  public static KeyEncryptionKeys in(Environment environment) {
    Optional<SealedLocation> location =
        SealedSettings.location(environment).map(SealedLocation::new);
    return new MasterKeyKms(
        () -> SealedSettings.keys(environment),
        () -> {
          SealedSettings.requireNoVault(environment);
          return location.map(it -> SealedFile.parse(it.read(), it.toString()));
        });
  }

  @Override
  public Aead forKeyset(KeysetId keyset) {
    return envelope(keyset);
  }

  @Override
  public Aead keeping(KeysetId keyset, KekVersion key) {
    return envelope(keyset).with(new Wrapper(keyset, () -> require(keyset, key.key(), keys)));
  }

  private EnvelopeAead envelope(KeysetId keyset) {
    return envelopes.computeIfAbsent(
        keyset, id -> new EnvelopeAead(SealedSettings.KMS, new Wrapper(id, () -> first(id))));
  }

  /** The first key. The sealed file shows whether it is the one that this deployment is for. */
  private MasterKey first(KeysetId keyset) {
    SealedFile file = sealedFile.get().orElse(null);
    if (file != null) {
      // a file that fails startup later must not leave a new keyset behind
      var ignored = file.openAll(MasterKeys.readFor(file.subject(), file.keyId(), keys));
    }
    MasterKey first =
        keys.get()
            .first()
            .orElseThrow(() -> MasterKeys.notSet("Keyset %s needs a master key".formatted(keyset)));
    if (file != null && !file.isSealedFor(first)) {
      throw new RotationRefusedException(
          "Keyset %s is not written: the first master key is %s, but the sealed file %s has key %s"
              .formatted(keyset, first.id(), file.location(), file.keyId()),
          "Put the newest key first, and deploy the version of the application whose file is sealed for it.",
          null);
    }
    return first;
  }

  private static MasterKey require(KeysetId keyset, String id, Supplier<MasterKeys> among) {
    String subject = "Keyset " + keyset;
    MasterKeys keys = MasterKeys.readFor(subject, Printable.name(id), among);
    return keys.find(key -> key.id().equals(id))
        .orElseThrow(() -> keys.lack(subject, Printable.name(id)));
  }

  /** Does nothing: only an operator creates a master key, and AES-GCM binds associated data. */
  @Override
  public void createIfAbsent(KeysetId keyset) {}

  @Override
  public void stored(KeysetId keyset, byte[] wrapped) {
    inStore.put(keyset, envelope(keyset).header(wrapped).key());
  }

  @Override
  public Optional<KekVersion> versionOf(KeysetId keyset, byte[] wrapped) {
    WrappedKey header = envelope(keyset).header(wrapped);
    header.earlier().forEach(from -> rewraps.add(new Rewrap(keyset, from, header.key())));
    return Optional.of(version(header.key()));
  }

  @Override
  public Optional<KekVersion> successorOf(KeysetId keyset, KekVersion held, byte[] wrapped) {
    return Optional.of(envelope(keyset).header(wrapped))
        .filter(header -> header.earlier().contains(held.key()))
        .filter(header -> !rewraps.contains(new Rewrap(keyset, header.key(), held.key())))
        .map(header -> version(header.key()));
  }

  @Override
  public Optional<KekVersion> preferred() {
    return keys.get().first().map(key -> version(key.id()));
  }

  private static KekVersion version(String id) {
    return new KekVersion(SealedSettings.KMS, id, null);
  }

  /** Notices that a key was removed from its file before the keyset was rewrapped. */
  @Override
  public void requireUsableAfterRestart(KeysetId keyset) {
    String id = inStore.get(keyset);
    if (id == null) {
      return;
    }
    try {
      MasterKey ignored = require(keyset, id, configured);
    } catch (LatchkeyException ex) {
      throw new LatchkeyException(
          String.valueOf(ex.getMessage()),
          "DO NOT RESTART until the master key file has key %s again. If the key is lost, you need `latchkey backup recover`."
              .formatted(id));
    }
  }

  /** A destruction does not wait for another master key. Its receipt says what that leaves. */
  @Override
  public Erased end(KeysetId keyset, String retained, boolean onTrust) {
    return new Erased(
        List.of(),
        List.of(
            "old rows and dumps of the store, which still open with the master key that wrapped them: "
                + String.join(", ", new TreeSet<>(envelope(keyset).keks()))));
  }

  /** Wraps the data keys of one keyset with one master key, and unwraps with any. */
  private final class Wrapper implements DataKeys {

    private final KeysetId keyset;

    private final Supplier<MasterKey> wrapping;

    Wrapper(KeysetId keyset, Supplier<MasterKey> wrapping) {
      this.keyset = keyset;
      this.wrapping = wrapping;
    }

    @Override
    public DataKey generate(byte[] associatedData) throws GeneralSecurityException {
      MasterKey key = wrapping.get();
      byte[] plaintext = Random.randBytes(DATA_KEY_BYTES);
      return new DataKey(
          plaintext, key.id(), null, key.wrapping(keyset).encrypt(plaintext, associatedData));
    }

    @Override
    public byte[] unwrap(WrappedKey wrapped, byte[] associatedData)
        throws GeneralSecurityException {
      return require(keyset, wrapped.key(), keys)
          .wrapping(keyset)
          .decrypt(wrapped.dataKey(), associatedData);
    }

    @Override
    public void stored(String kek) {
      inStore.put(keyset, kek);
    }
  }
}
