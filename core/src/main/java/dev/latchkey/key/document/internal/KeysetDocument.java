package dev.latchkey.key.document.internal;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.JsonDocuments;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.TinkKeys;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;

/**
 * The stored form of a keyset.
 *
 * <pre>
 * document   = Base64 (RFC 4648, section 4, canonical) of envelope
 * envelope   = "LATCHKEY" format(1 byte) length(4 bytes, big-endian) metadata ciphertext
 * metadata   = JSON in UTF-8
 * ciphertext = the Tink keyset, encrypted with the keyset's key-encryption key
 * </pre>
 *
 * The associated data binds format, owner, name, location in the store, generation and metadata, so
 * that a document that was changed, moved, renamed or rolled back does not open.
 *
 * <p>Format 3 is written only while a key is in a KMS. It encrypts {@link MixedKeys} instead of a
 * Tink keyset.
 *
 * <p>Format 1 is read, but no longer written. It repeats length and metadata in front of the Tink
 * keyset instead of binding them, and its metadata has long names.
 */
@AccessesKeyMaterial
final class KeysetDocument {

  private static final byte[] MAGIC = "LATCHKEY".getBytes(StandardCharsets.US_ASCII);

  private static final byte LOCAL_KEYS = 2;
  private static final byte MIXED_KEYS = 3;

  private final KeysetId keyset;

  private final String location;

  private final Supplier<Aead> keyEncryptionKey;

  KeysetDocument(KeysetId keyset, String location, Aead keyEncryptionKey) {
    this(keyset, location, () -> keyEncryptionKey);
  }

  KeysetDocument(KeysetId keyset, String location, Supplier<Aead> keyEncryptionKey) {
    this.keyset = keyset;
    this.location = location;
    this.keyEncryptionKey = keyEncryptionKey;
  }

  String seal(KeysetDraft draft, long generation) {
    byte[] metadata = DocumentJson.COMPACT.writeValueAsBytes(draft.metadata());
    byte[] keys = new byte[0];
    byte format = draft.hasRemoteKeys() ? MIXED_KEYS : LOCAL_KEYS;
    try {
      keys = serialize(draft);
      byte[] ciphertext =
          keyEncryptionKey.get().encrypt(keys, associatedData(format, generation, metadata));
      return Base64.getEncoder()
          .encodeToString(
              ByteBuffer.allocate(MAGIC.length + 1 + 4 + metadata.length + ciphertext.length)
                  .put(MAGIC)
                  .put(format)
                  .putInt(metadata.length)
                  .put(metadata)
                  .put(ciphertext)
                  .array());
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "The keyset for %s could not be encrypted".formatted(location),
          "Check its key-encryption key.",
          ex);
    } finally {
      Arrays.fill(keys, (byte) 0);
    }
  }

  /**
   * Opens a document.
   *
   * @throws LatchkeyException if it was not written under this name, at this location, as this
   *     generation
   */
  KeysetSnapshot open(StoredDocument stored) {
    Envelope envelope = envelope(stored);
    return open(stored, envelope, decrypted(envelope, stored.generation()));
  }

  private KeysetSnapshot open(StoredDocument stored, Envelope envelope, byte[] plaintext) {
    byte[] keys = new byte[0];
    try {
      ByteBuffer inner = ByteBuffer.wrap(plaintext);
      if (envelope.format() == 1
          && !Arrays.equals(envelope.metadata(), take(inner, length(inner)))) {
        throw damaged("carries metadata that differs from the encrypted metadata");
      }
      keys = take(inner, inner.remaining());
      return snapshot(parse(keys, envelope.format() == MIXED_KEYS, metadata(envelope)), stored);
    } catch (GeneralSecurityException | JacksonException | IllegalArgumentException ex) {
      throw unreadable(stored);
    } finally {
      Arrays.fill(keys, (byte) 0);
      Arrays.fill(plaintext, (byte) 0);
    }
  }

  /** Opens a document, or returns empty if its KMS denies the request or is out of reach. */
  Optional<KeysetSnapshot> openIfUnwrapped(StoredDocument stored) {
    Envelope envelope = envelope(stored);
    byte[] plaintext;
    try {
      plaintext = decrypted(envelope, stored.generation());
    } catch (UnopenedDocumentException | NewerFormatException ex) {
      throw ex;
    } catch (LatchkeyException ex) {
      return Optional.empty();
    }
    return Optional.of(open(stored, envelope, plaintext));
  }

  /** Returns the {@linkplain #claimed claimed} keys, after all checks that need no KMS. */
  KeysetMetadata unverified(StoredDocument stored) {
    KeysetMetadata keys = claimed(stored).orElseThrow(() -> unreadable(stored));
    Optional<String> wrong = KeysetDraft.contradictionIn(keys, keyset, stored.generation());
    if (wrong.isPresent()) {
      throw damaged(wrong.get());
    }
    return keys.with(key -> KeyLife.complete(key, stored.createdAt()));
  }

  private NewerFormatException unreadable(StoredDocument stored) {
    return new NewerFormatException(
        "%s, generation %s, holds keys that this version of Latchkey cannot read"
            .formatted(location, stored.generation()));
  }

  /** The keys in the clear: {@link MixedKeys} if any is in a KMS, otherwise a Tink keyset. */
  @AccessesKeyMaterial
  static byte[] serialize(KeysetDraft draft) throws GeneralSecurityException {
    return draft.hasRemoteKeys()
        ? MixedKeys.serialize(draft)
        : TinkProtoKeysetFormat.serializeKeyset(
            draft.handle(), InsecureSecretKeyAccess.get(), RegistryConfiguration.get());
  }

  static KeysetDraft parse(byte[] keys, boolean mixed, KeysetMetadata described)
      throws GeneralSecurityException {
    TinkKeys.register(described);
    return mixed
        ? MixedKeys.parse(keys, described)
        : new KeysetDraft(
            described,
            TinkProtoKeysetFormat.parseKeyset(
                keys, InsecureSecretKeyAccess.get(), RegistryConfiguration.get()));
  }

  /**
   * What a document says about its keys. Needs no key-encryption key, and so is not authenticated:
   * a document that opens says the same, any other may say anything.
   */
  Optional<KeysetMetadata> claimed(StoredDocument stored) {
    try {
      return Optional.of(metadata(envelope(stored)));
    } catch (LatchkeyException | JacksonException | IllegalArgumentException ex) {
      return Optional.empty(); // opening it says what is wrong
    }
  }

  private static KeysetMetadata metadata(Envelope envelope) {
    return JsonDocuments.required(
        (envelope.format() == 1 ? DocumentJson.LONG : DocumentJson.COMPACT)
            .readValue(envelope.metadata(), KeysetMetadata.class));
  }

  /** A generation as wrapped by the key-encryption key. */
  byte[] wrapped(StoredDocument stored) {
    return envelope(stored).ciphertext();
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Envelope(byte format, byte[] metadata, byte[] ciphertext) {}

  private Envelope envelope(StoredDocument stored) {
    ByteBuffer envelope = ByteBuffer.wrap(decoded(stored.content()));
    byte[] magic = take(envelope, MAGIC.length);
    if (!Arrays.equals(magic, MAGIC)) {
      throw damaged("is not a keyset document");
    }
    byte format = take(envelope, 1)[0];
    if (format < 1 || format > MIXED_KEYS) {
      throw new NewerFormatException(
          "%s has format %s; this version of Latchkey reads formats up to %s"
              .formatted(location, format, MIXED_KEYS));
    }
    return new Envelope(
        format, take(envelope, length(envelope)), take(envelope, envelope.remaining()));
  }

  private byte[] decoded(String content) {
    if (content.isEmpty()) {
      throw damaged("is empty");
    }
    try {
      byte[] bytes = Base64.getDecoder().decode(content);
      if (Base64.getEncoder().encodeToString(bytes).equals(content)) {
        return bytes;
      }
    } catch (IllegalArgumentException ex) {
      // reported below, without the text
    }
    throw damaged("is not canonical Base64");
  }

  private byte[] decrypted(Envelope envelope, long generation) {
    try {
      return keyEncryptionKey
          .get()
          .decrypt(
              envelope.ciphertext(),
              associatedData(envelope.format(), generation, envelope.metadata()));
    } catch (GeneralSecurityException ex) {
      throw new UnopenedDocumentException(
          "%s does not open as generation %s of keyset %s".formatted(location, generation, keyset),
          "It was changed, moved, renamed or rolled back, or wrapped by another key-encryption key."
              + " Nothing was changed: put the document and its key-encryption key back where they"
              + " were. To replace the KMS, import the keyset into another table, path or"
              + " directory. "
              + LostKeys.ADVICE,
          ex);
    }
  }

  private KeysetSnapshot snapshot(KeysetDraft opened, StoredDocument stored) {
    opened
        .contradiction(keyset, stored.generation())
        .ifPresent(
            what -> {
              throw damaged(what);
            });
    return KeysetSnapshot.of(opened, stored.generation(), stored.createdAt());
  }

  private byte[] associatedData(byte format, long generation, byte[] metadata)
      throws GeneralSecurityException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(format);
      out.writeUTF(keyset.owner());
      out.writeUTF(keyset.name());
      out.writeUTF(location);
      out.writeLong(generation);
      if (format > 1) {
        out.write(MessageDigest.getInstance("SHA-256").digest(metadata));
      }
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
    return bytes.toByteArray();
  }

  private int length(ByteBuffer from) {
    if (from.remaining() < 4) {
      throw damaged("is truncated");
    }
    return from.getInt();
  }

  private byte[] take(ByteBuffer from, int length) {
    if (length < 0 || length > from.remaining()) {
      throw damaged("is truncated");
    }
    byte[] bytes = new byte[length];
    from.get(bytes);
    return bytes;
  }

  private LatchkeyException damaged(String what) {
    return new LatchkeyException(
        "%s %s".formatted(location, what),
        "Nothing was overwritten: restore the document of keyset %s from an earlier version or a"
                .formatted(keyset)
            + " backup of the store. "
            + LostKeys.ADVICE);
  }
}
