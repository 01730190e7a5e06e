package dev.latchkey.fields;

import dev.latchkey.fields.annotation.Plaintext;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Encrypted fields.
 *
 * @param acceptPlaintext Whether all encrypted columns also read values that are not encrypted,
 *     such as the seed data of tests.
 * @param plaintext Mode of single columns, by table and column, such as customer.email. Overrides
 *     the annotation.
 */
@ConfigurationProperties("latchkey.fields")
record FieldProperties(
    @DefaultValue("false") boolean acceptPlaintext,
    @DefaultValue Map<String, Plaintext> plaintext) {}
