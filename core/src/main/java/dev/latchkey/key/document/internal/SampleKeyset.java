package dev.latchkey.key.document.internal;

import com.google.crypto.tink.KeysetHandle;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.internal.TinkKeys;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;

/**
 * A throwaway keyset, with which startup rehearses reading a document. Its metadata is a text:
 * writing JSON would load a hundred classes that a startup which only reads does not need.
 */
public final class SampleKeyset {

  private static final String METADATA =
      """
      {"owner": "%s", "name": "%s", "operation": "",
       "keys": [{"id": %s, "s": "ACTIVE", "t": "%s", "p": "PT0S", "g": 1, "at": {}}]}
      """;

  private SampleKeyset() {}

  /** Saves a keyset with one random key. */
  public static void save(
      KeysetId id, KeysetTemplate template, KeysetStore store, KeyEncryptionKeys keys) {
    KeysetHandle handle = generate(template);
    String key = Integer.toUnsignedString(handle.getPrimary().getId());
    byte[] metadata =
        METADATA
            .formatted(id.owner(), id.name(), key, template.name())
            .getBytes(StandardCharsets.UTF_8);
    keys.createIfAbsent(id);
    store.save(id, KeysetRepository.document(store, keys, id).seal(metadata, handle, 1), 0);
  }

  private static KeysetHandle generate(KeysetTemplate template) {
    try {
      return KeysetHandle.generateNew(TinkKeys.parameters(template));
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException("Cannot generate a key of " + template.name(), ex);
    }
  }
}
