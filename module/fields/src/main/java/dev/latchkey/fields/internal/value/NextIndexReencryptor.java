package dev.latchkey.fields.internal.value;

import dev.latchkey.key.live.Reencryptor;

/**
 * A re-encryptor for the next column of a blind index. Its primary key is the keyset's spare, or
 * the active key while there is no spare.
 */
public interface NextIndexReencryptor extends Reencryptor {

  /** The column of the same index that searches read, as SQL names it. */
  String indexColumn();
}
