package dev.latchkey.fields;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Encrypted fields.
 *
 * @param acceptPlaintext Whether all encrypted columns also read values that are not encrypted,
 *     such as the seed data of tests.
 */
@ConfigurationProperties("latchkey.fields")
record FieldProperties(@DefaultValue("false") boolean acceptPlaintext) {}
