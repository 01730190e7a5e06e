package dev.latchkey.fields.internal.value;

import dev.latchkey.key.live.Reencryptor;

/** A re-encryptor whose column stores blind indexes. */
public interface IndexReencryptor extends Reencryptor {}
