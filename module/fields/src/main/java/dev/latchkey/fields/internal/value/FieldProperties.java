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
 * @param plaintext How single columns treat unencrypted values: 'refuse' fails when it reads
 *     plaintext, 'accept' reads plaintext too and writes ciphertext, and 'write' reads both and
 *     writes only plaintext. Each key names a table and a column, such as customer.email. Overrides
 *     the annotation.
 * @param readBack Whether saved rows are read back before the commit if the database may have
 *     changed their ciphertexts, for example in a trigger that Latchkey cannot see.
 * @param countInterval Least time between two counts of a column's rows in the background, which
 *     find plaintext, unusable keys and missing indexes. Each count reads at most 25,000 rows. Set
 *     to 0 to turn these counts off on this instance.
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
