package dev.latchkey.key.envelope.internal;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.subtle.Bytes;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.envelope.internal.DataKeys.DataKey;
import dev.latchkey.key.envelope.internal.DataKeys.Direct;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Encrypts each generation of one keyset with a data key of its own, which the KMS wraps.
 *
 * <pre>
 * envelope = header sealed
 * header   = one line of JSON in UTF-8, ended by a line feed: see {@link WrappedKey}
 * sealed   = AES-256-GCM with the data key: IV (12 bytes), ciphertext, tag (16 bytes);
 *            its associated data is the header followed by the caller's associated data
 * </pre>
 *
 * @since 0.1
 */
@AccessesKeyMaterial
public final class EnvelopeAead implements Aead {

  private final String kms;
  private final DataKeys dataKeys;

  /** Names of all keys that are known to have wrapped a generation, the newest one last. */
  private final Set<String> keks;

  /** The key of the document in the store, and those of later writes that may have reached it. */
  private final Set<String> inUse;

  /** The key that opened the last document without an envelope. */
  private volatile @Nullable String direct;

  public EnvelopeAead(String kms, DataKeys dataKeys) {
    this(kms, dataKeys, Collections.synchronizedSet(new LinkedHashSet<>()), new HashSet<>());
  }

  private EnvelopeAead(String kms, DataKeys dataKeys, Set<String> keks, Set<String> inUse) {
    this.kms = kms;
    this.dataKeys = dataKeys;
    this.keks = keks;
    this.inUse = inUse;
  }

  /** Wraps the same keyset with other data keys. Both share the names of earlier keys. */
  public EnvelopeAead with(DataKeys other) {
    return new EnvelopeAead(kms, other, keks, inUse);
  }

  @Override
  public byte[] encrypt(byte[] plaintext, byte @Nullable [] associatedData)
      throws GeneralSecurityException {
    byte[] bound = orEmpty(associatedData);
    DataKey dataKey = dataKeys.generate(bound);
    try {
      byte[] header =
          new WrappedKey(
                  kms, dataKey.kek(), dataKey.material(), earlierThan(dataKey), dataKey.wrapped())
              .header();
      byte[] sealed =
          new AesGcmJce(dataKey.plaintext()).encrypt(plaintext, Bytes.concat(header, bound));
      return Bytes.concat(header, sealed);
    } finally {
      Arrays.fill(dataKey.plaintext(), (byte) 0);
    }
  }

  @Override
  public byte[] decrypt(byte[] ciphertext, byte @Nullable [] associatedData)
      throws GeneralSecurityException {
    byte[] bound = orEmpty(associatedData);
    if (ciphertext.length > 0 && !WrappedKey.begins(ciphertext)) {
      Direct opened = dataKeys.decryptDirect(ciphertext, bound).orElse(null);
      if (opened != null) {
        direct = opened.kek();
        use(opened.kek());
        stored(opened.kek());
        return opened.plaintext();
      }
    }
    byte[] header = WrappedKey.line(ciphertext);
    WrappedKey wrapped = WrappedKey.parse(header);
    if (!wrapped.kms().equals(kms)) {
      throw new LatchkeyException(
          "A keyset is wrapped by key %s of the KMS type %s, not %s"
              .formatted(wrapped.key(), wrapped.kms(), kms),
          "Nothing was changed. Configure that KMS again. To replace it, import the keyset into"
              + " another table, path or directory.");
    }
    byte[] dataKey = dataKeys.unwrap(wrapped, bound);
    try {
      byte[] plaintext =
          new AesGcmJce(dataKey)
              .decrypt(
                  Arrays.copyOfRange(ciphertext, header.length, ciphertext.length),
                  Bytes.concat(header, bound));
      wrapped.earlier().forEach(this::use);
      use(wrapped.key());
      stored(wrapped.key());
      return plaintext;
    } finally {
      Arrays.fill(dataKey, (byte) 0);
    }
  }

  /**
   * The header of a generation. One without an envelope gets a version that no key has, so that it
   * is rewrapped.
   */
  public WrappedKey header(byte[] wrapped) {
    String kek = direct;
    if (kek != null && !WrappedKey.begins(wrapped)) {
      return new WrappedKey(kms, kek, "without a data key", List.of(), new byte[0]);
    }
    return WrappedKey.required(wrapped);
  }

  private List<String> earlierThan(DataKey dataKey) {
    use(dataKey.kek());
    synchronized (keks) {
      inUse.add(dataKey.kek());
      return keks.stream().filter(kek -> !kek.equals(dataKey.kek())).toList();
    }
  }

  private void use(String kek) {
    synchronized (keks) {
      keks.remove(kek);
      keks.add(kek);
    }
  }

  /** The store has a document that this key wrapped. */
  void stored(String kek) {
    synchronized (keks) {
      inUse.clear();
      inUse.add(kek);
    }
    dataKeys.stored(kek);
  }

  /** Names of all keys that are known to have wrapped a generation. */
  public List<String> keks() {
    return List.copyOf(keks);
  }

  /** Whether the document in the store may need a key. */
  boolean isWrappedBy(Predicate<String> kek) {
    synchronized (keks) {
      return inUse.stream().anyMatch(kek);
    }
  }

  private static byte[] orEmpty(byte @Nullable [] associatedData) {
    return associatedData == null ? new byte[0] : associatedData;
  }
}
