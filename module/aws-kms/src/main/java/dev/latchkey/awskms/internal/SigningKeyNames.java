package dev.latchkey.awskms.internal;

import dev.latchkey.key.KeysetId;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.kms.model.KeyMetadata;

/**
 * The aliases and the descriptions by which the signing keys of a keyset are found.
 *
 * @param scope keeps deployments in one account apart whose keysets have the same name
 */
record SigningKeyNames(KeysetId keyset, String scope) {

  private static final Pattern NUMBER = Pattern.compile(", number ([0-9]{1,9}),");

  /** The names for a keyset with a key-encryption key, as that is configured. */
  static SigningKeyNames of(KeysetId keyset, String wrapping) {
    return new SigningKeyNames(keyset, HexFormat.of().toHexDigits(wrapping.hashCode()));
  }

  /** The alias by which the application confirms that it has created a key. */
  String alias(String keyId) {
    return aliases() + keyId;
  }

  /**
   * Returns the alias for a key that was recognized only by its description, which any creator of
   * keys can choose.
   */
  String aliasOfFound(KeyMetadata key) {
    return aliases() + "found/" + key.keyId();
  }

  String aliases() {
    return SigningPolicy.aliases(keyset) + scope + "/";
  }

  /** Unique, so that the key is recognized if the response to its creation is lost. */
  String newDescription(int number) {
    return "%s, number %s, request %s".formatted(descriptions(), number, UUID.randomUUID());
  }

  boolean describes(KeyMetadata key) {
    return String.valueOf(key.description()).startsWith(descriptions());
  }

  /** Orders keys that were created at the same time. */
  static int number(KeyMetadata key) {
    Matcher number = NUMBER.matcher(String.valueOf(key.description()));
    return number.find() ? Integer.parseInt(number.group(1)) : 0;
  }

  private String descriptions() {
    return "Latchkey signing key of %s (%s)".formatted(keyset, scope);
  }
}
