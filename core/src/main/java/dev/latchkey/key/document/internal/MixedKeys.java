package dev.latchkey.key.document.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.Key;
import com.google.crypto.tink.KeyStatus;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkProtoKeysetFormat;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeysetDraft;
import dev.latchkey.key.internal.RemoteKey;
import dev.latchkey.key.internal.TinkKeys;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The plaintext of a document of format 3, whose keys may be in a KMS. Tink cannot serialize those.
 *
 * <pre>
 * keys   = entry*
 * entry  = id(4 bytes) status(1 byte) fields(1 byte) field*
 * status = 1 if enabled, 2 if disabled, 3 if destroyed
 * field  = length(4 bytes) bytes
 * </pre>
 *
 * A local key has one field: a Tink keyset with only that key. A key in a KMS has three: its
 * reference, the name of its {@link SigningAlgorithm}, and its public key as X.509 encodes it.
 */
@AccessesKeyMaterial
final class MixedKeys {

  private static final byte ENABLED = 1;
  private static final byte DISABLED = 2;
  private static final byte DESTROYED = 3;

  private MixedKeys() {}

  /** The caller wipes the result. */
  @AccessesKeyMaterial
  static byte[] serialize(KeysetDraft draft) throws GeneralSecurityException {
    List<Entry> entries = new ArrayList<>();
    try {
      for (int i = 0; i < draft.handle().size(); i++) {
        KeysetHandle.Entry key = draft.handle().getAt(i);
        byte status = key.getStatus().equals(KeyStatus.ENABLED) ? ENABLED : DISABLED;
        entries.add(new Entry(key.getId(), status, fields(key)));
      }
      draft
          .destroyedInKms()
          .forEach((id, key) -> entries.add(new Entry(id.intValue(), DESTROYED, fields(key))));
      ByteBuffer all = ByteBuffer.allocate(entries.stream().mapToInt(Entry::size).sum());
      entries.forEach(entry -> entry.writeTo(all));
      return all.array();
    } finally {
      entries.forEach(Entry::wipe);
    }
  }

  private static List<byte[]> fields(KeysetHandle.Entry entry) throws GeneralSecurityException {
    return entry.getKey() instanceof RemoteKey remote
        ? fields(remote.inKms())
        : List.of(
            TinkProtoKeysetFormat.serializeKeyset(
                TinkKeys.alone(entry), InsecureSecretKeyAccess.get(), RegistryConfiguration.get()));
  }

  private static List<byte[]> fields(SigningKey key) {
    return List.of(
        key.reference().getBytes(UTF_8),
        key.algorithm().name().getBytes(UTF_8),
        key.publicKey().getEncoded().clone());
  }

  static KeysetDraft parse(byte[] plaintext, KeysetMetadata metadata)
      throws GeneralSecurityException {
    KeysetHandle.Builder handle = KeysetHandle.newBuilder();
    Map<Long, SigningKey> destroyed = new LinkedHashMap<>();
    for (ByteBuffer rest = ByteBuffer.wrap(plaintext); rest.hasRemaining(); ) {
      Entry entry = Entry.readFrom(rest);
      long id = Integer.toUnsignedLong(entry.id());
      try {
        if (entry.status() == DESTROYED) {
          destroyed.put(id, entry.inKms());
        } else {
          KeysetHandle.Builder.Entry key =
              KeysetHandle.importKey(key(entry, id, metadata))
                  .withFixedId(entry.id())
                  .setStatus(entry.status() == ENABLED ? KeyStatus.ENABLED : KeyStatus.DISABLED);
          handle.addEntry(id == metadata.active().id() ? key.makePrimary() : key);
        }
      } finally {
        entry.wipe();
      }
    }
    return new KeysetDraft(metadata, handle.build(), Collections.unmodifiableMap(destroyed));
  }

  private static Key key(Entry entry, long id, KeysetMetadata metadata)
      throws GeneralSecurityException {
    if (entry.fields().size() == 1) {
      return TinkProtoKeysetFormat.parseKeyset(
              entry.fields().get(0), InsecureSecretKeyAccess.get(), RegistryConfiguration.get())
          .getPrimary()
          .getKey();
    }
    KeyMetadata described =
        metadata.find(id).orElseThrow(() -> new GeneralSecurityException("A key has no metadata"));
    return RemoteKey.of(entry.inKms(), KeysetTemplate.of(described.template()), id);
  }

  private record Entry(int id, byte status, List<byte[]> fields) {

    static Entry readFrom(ByteBuffer from) throws GeneralSecurityException {
      try {
        Entry entry = new Entry(from.getInt(), from.get(), new ArrayList<>());
        if (entry.status < ENABLED || entry.status > DESTROYED) {
          throw new GeneralSecurityException("A key has an unknown status");
        }
        for (int count = from.get(); count > 0; count--) {
          int length = from.getInt();
          if (length < 0 || length > from.remaining()) {
            throw new BufferUnderflowException();
          }
          byte[] field = new byte[length];
          from.get(field);
          entry.fields.add(field);
        }
        return entry;
      } catch (BufferUnderflowException ex) {
        throw new GeneralSecurityException("A key is truncated", ex);
      }
    }

    SigningKey inKms() throws GeneralSecurityException {
      if (fields.size() != 3) {
        throw new GeneralSecurityException("A key is of an unknown kind");
      }
      SigningAlgorithm algorithm = SigningAlgorithm.valueOf(new String(fields.get(1), UTF_8));
      return new SigningKey(
          new String(fields.get(0), UTF_8), algorithm, algorithm.publicKey(fields.get(2)));
    }

    int size() {
      return 4 + 1 + 1 + fields.stream().mapToInt(field -> 4 + field.length).sum();
    }

    void writeTo(ByteBuffer to) {
      to.putInt(id).put(status).put((byte) fields.size());
      fields.forEach(field -> to.putInt(field.length).put(field));
    }

    void wipe() {
      fields.forEach(field -> Arrays.fill(field, (byte) 0));
    }
  }
}
