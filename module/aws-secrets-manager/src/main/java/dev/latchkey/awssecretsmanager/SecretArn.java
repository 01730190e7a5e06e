package dev.latchkey.awssecretsmanager;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ARN by which a reference names a secret, as it must for one of another account. */
record SecretArn(String text, String region) {

  private static final Pattern ARN =
      Pattern.compile("arn:[a-z-]+:secretsmanager:([a-z0-9-]+):[0-9]{12}:secret:.+");

  /** Parses the ARN of a secret; returns empty for a plain name. */
  static Optional<SecretArn> of(String secret) {
    Matcher arn = ARN.matcher(secret);
    return arn.matches() ? Optional.of(new SecretArn(secret, arn.group(1))) : Optional.empty();
  }

  /**
   * Returns the resource that an IAM policy names for this secret. AWS also accepts an ARN without
   * its six random characters.
   */
  String resource() {
    return text.matches(".*-[A-Za-z0-9]{6}") ? text : text + "-??????";
  }
}
