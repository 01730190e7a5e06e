package dev.latchkey.store;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The KMS that holds key-encryption keys.
 *
 * @param type Type of the KMS: 'transit', 'aws', 'pkcs11', 'master-key', 'file', or 'bean' for your
 *     own. By default 'transit' with the store 'vault', and 'file' with the store 'file'.
 */
@ConfigurationProperties("latchkey.kms")
record LatchkeyKmsProperties(@Nullable String type) {}
