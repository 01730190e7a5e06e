package dev.latchkey.releases.payees;

import java.util.Map;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Stores payees with JPA, by default in the mode {@code accept} and with the right old key. */
@EnableAutoConfiguration(
    excludeName =
        "org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration")
public class PayeeApplication {

  /** The number of payees with an IBAN. Any further payee has null. */
  public static final int PAYEES = 30;

  /** How many of the first payees have the converter's text. */
  public static final int OLD = 20;

  public static ConfigurableApplicationContext start(
      Map<String, Object> properties, String... arguments) {
    return new SpringApplicationBuilder(PayeeApplication.class)
        .properties(
            "old-key=0123456789abcdef",
            "latchkey.fields.plaintext.payee.iban=accept",
            "latchkey.keysets.payees.template=AES256_GCM",
            // However old a recording is, no key is due.
            "latchkey.keysets.payees.rotation.period=36500d")
        .properties(properties)
        .run(arguments);
  }

  /** Whether the problem of the stored job is a refusal of the converter's key. */
  public static boolean jobHasRefusedTheKey(JdbcTemplate database) {
    return database
        .queryForList(
            "select utf8tostring(document) from latchkey_keysets where name = 'shop/payees.reencryption'",
            String.class)
        .stream()
        .anyMatch(job -> job.contains("lacks the old key"));
  }
}
