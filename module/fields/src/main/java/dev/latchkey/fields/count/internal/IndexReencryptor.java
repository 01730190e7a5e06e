package dev.latchkey.fields.count.internal;

import dev.latchkey.key.live.Reencryptor;

/** A re-encryptor whose column stores blind indexes. */
public interface IndexReencryptor extends Reencryptor {}
