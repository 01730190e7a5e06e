package dev.latchkey.fields.internal.value;

import dev.latchkey.fields.annotation.Plaintext;
import dev.latchkey.internal.Durations;
import java.time.Duration;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Encrypted fields.
 *
 * @param acceptPlaintext Whether all encrypted columns also read values that are not encrypted,
 *     such as the seed data of tests.
 * @param plaintext How a column treats unencrypted values, by its table and name, such as
 *     customer.email. With 'refuse', reading plaintext fails. With 'accept', the application reads
 *     plaintext and ciphertext, and writes ciphertext. With 'write', it reads both, and writes
 *     plaintext. Overrides the annotation.
 * @param readBack Whether saved rows are read back before the commit if the database may have
 *     changed their ciphertexts, for example in a trigger that Latchkey cannot see.
 * @param countInterval Minimum time between two background checks of an encrypted column. A check
 *     reads at most 25,000 rows, and counts the rows that are plaintext, need an unusable key, or
 *     lack their blind index. Set to 0 to disable these checks on this instance.
 */
@ConfigurationProperties("latchkey.fields")
public record FieldProperties(
    @DefaultValue("false") boolean acceptPlaintext,
    @DefaultValue Map<String, Plaintext> plaintext,
    @DefaultValue("true") boolean readBack,
    @DefaultValue("10m") Duration countInterval) {

  public FieldProperties {
    Durations.requireNotNegative("latchkey.fields.count-interval", countInterval);
  }
}
