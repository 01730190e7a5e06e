package dev.latchkey.sealed;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Declares the module's properties for IDEs and for the check of unknown ones. They are read one by
 * one, since a test in memory must not resolve the path of the key.
 *
 * @param sealedFile Location of the sealed file that resolves 'vault@' references, with
 *     'classpath:' or 'file:'. Ignored if it is empty, or if the store is 'memory'.
 * @param masterKeyFile Path of the file with the master keys, separated by commas or whitespace.
 *     The first key wraps new keysets. If not set, Latchkey reads the environment variable
 *     'LATCHKEY_MASTER_KEY'.
 */
@ConfigurationProperties("latchkey")
record SealedProperties(@Nullable String sealedFile, @Nullable String masterKeyFile) {}
