package dev.latchkey.store;

import dev.latchkey.LatchkeyException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The store of keysets.
 *
 * @param type Type of the store: 'vault', 'jdbc', 'file', 'memory', or 'bean' for your own. By
 *     default 'vault' if 'latchkey.vault.uri' is set, else 'file' on a developer's machine.
 * @param maxDocumentSize Maximum size that the store accepts for the document of a keyset. At half
 *     of this size, the health indicator and the endpoint warn. At two thirds, the keyset no longer
 *     rotates, so that there is still room to replace a compromised key. At most 4MB.
 */
@ConfigurationProperties("latchkey.store")
public record LatchkeyStoreProperties(
    @Nullable String type, @DefaultValue("1MB") DataSize maxDocumentSize) {

  private static final DataSize LARGEST = DataSize.ofMegabytes(4);

  public LatchkeyStoreProperties {
    if (maxDocumentSize.compareTo(LARGEST) > 0) {
      throw new LatchkeyException(
          "latchkey.store.max-document-size is larger than 4MB",
          "Set a size of up to 4MB, which is enough for thousands of keys.");
    }
  }
}
