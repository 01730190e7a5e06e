package dev.latchkey.awskms.internal;

import dev.latchkey.key.KeysetId;
import java.security.GeneralSecurityException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a request names a KMS key: an ID, an ARN or an alias.
 *
 * @since 0.1
 */
public record KmsKeyName(String text) {

  /** Group 1 is what an account's resources in one region have in common. */
  private static final Pattern ARN =
      Pattern.compile("(arn:[a-z-]+:kms:([a-z0-9-]+):[0-9]{12}:)(?:key|alias)/.+");

  private static final Pattern KEY_ARN =
      Pattern.compile(ARN.pattern().replace("(?:key|alias)/.+", "key/([a-z0-9-]+)"));

  /** The name for a keyset, whose owner and name replace the placeholders. */
  static KmsKeyName of(String pattern, KeysetId keyset) {
    return new KmsKeyName(
        pattern.replace("{owner}", keyset.owner()).replace("{keyset}", keyset.name()));
  }

  /** The region of an ARN; empty if the region is that of the client. */
  public static String region(String text) {
    Matcher arn = ARN.matcher(text);
    return arn.matches() ? arn.group(2) : "";
  }

  /** The beginning of an ARN, with its region and account; empty if it is not an ARN. */
  static String place(String text) {
    Matcher arn = ARN.matcher(text);
    return arn.matches() ? arn.group(1) : "";
  }

  /**
   * The key that wrapped a document, in the account and region of this one. A party that can write
   * a document could name any key of any account: its ARN is never sent.
   *
   * @param wrapping ARN of the key
   */
  KmsKeyName here(String wrapping) throws GeneralSecurityException {
    Matcher key = KEY_ARN.matcher(wrapping);
    if (!key.matches()) {
      throw new GeneralSecurityException("not the ARN of a KMS key");
    }
    return withId(key.group(3));
  }

  /**
   * Another key in the account and region of this one. AWS looks for an ID alone in the caller's
   * account.
   */
  KmsKeyName withId(String id) {
    Matcher arn = ARN.matcher(text);
    return new KmsKeyName(arn.matches() ? arn.group(1) + "key/" + id : id);
  }

  /** The ID of a key that is named by its ID or ARN. */
  String id() {
    return text.substring(text.lastIndexOf('/') + 1);
  }

  boolean isAlias() {
    return text.contains("alias/");
  }

  /** What follows the account, such as {@code alias/latchkey/shop/orders}. */
  String resource() {
    return text.substring(text.lastIndexOf(':') + 1);
  }

  @Override
  public String toString() {
    return text;
  }
}
