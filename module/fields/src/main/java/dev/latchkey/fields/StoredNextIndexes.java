package dev.latchkey.fields;

import dev.latchkey.fields.internal.value.NextIndexReencryptor;
import dev.latchkey.key.KeysetMetadata;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * Replaces the values in the next column of a blind index, as {@link StoredIndexes} does in the
 * first.
 */
record StoredNextIndexes(StoredIndexes first, String indexColumn) implements NextIndexReencryptor {

  @Override
  public String keyset() {
    return first.keyset();
  }

  @Override
  public long primaryKeyId() {
    KeysetMetadata keys = first.keysets().snapshot(keyset()).metadata();
    return keys.spare().orElseGet(keys::active).id();
  }

  @Override
  public OptionalLong keyId(byte[] index) {
    return first.keyId(index);
  }

  @Override
  public boolean identifies(long keyId) {
    return first.identifies(keyId);
  }

  @Override
  public boolean usesPrimaryKey(byte[] index) {
    return keyId(index).equals(OptionalLong.of(primaryKeyId()));
  }

  @Override
  public boolean needsReencryption(byte[] index) {
    return first.needsReencryption(index);
  }

  @Override
  public byte[] reencrypt(byte[] index, byte[] computed) throws GeneralSecurityException {
    byte[] next = StoredIndexes.next(computed);
    return Arrays.equals(index, next) ? index : next;
  }
}
