package dev.latchkey.sealed;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Declares the module's properties for IDEs and for the check of unknown ones. Latchkey reads each
 * property on its own instead of binding this record, because a test with the store 'memory' must
 * not resolve the path of the master key.
 *
 * @param sealedFile Location of the sealed file that resolves 'vault@' references, with
 *     'classpath:' or 'file:'. Ignored if it is empty, or if the store is 'memory'.
 * @param masterKeyFile Path of the file that contains the master key. If the file has several keys,
 *     separated by commas or whitespace, the first key encrypts keysets, and all keys decrypt. If
 *     not set, Latchkey reads the environment variable 'LATCHKEY_MASTER_KEY'.
 */
@ConfigurationProperties("latchkey")
record SealedProperties(@Nullable String sealedFile, @Nullable String masterKeyFile) {}
