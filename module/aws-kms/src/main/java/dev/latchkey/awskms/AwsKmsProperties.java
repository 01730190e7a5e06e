package dev.latchkey.awskms;

import dev.latchkey.LatchkeyException;
import dev.latchkey.awskms.internal.KmsKeyName;
import java.net.URI;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/**
 * Key-encryption keys in AWS KMS.
 *
 * @param keyId ID, ARN or alias of the KMS key that encrypts a keyset. In an alias, '{owner}' and
 *     '{keyset}' are replaced by the owner and the name of the keyset.
 * @param sharedKey Whether several keysets may use the same KMS key.
 * @param region Region of the KMS keys. By default the region of an ARN in 'key-id', else the
 *     region that the AWS SDK detects.
 * @param endpoint Address of AWS KMS, if it differs from the region's default address.
 */
@ConfigurationProperties(AwsKmsProperties.PREFIX)
record AwsKmsProperties(
    @DefaultValue("alias/latchkey/{owner}/{keyset}") String keyId,
    @DefaultValue("false") boolean sharedKey,
    @Nullable String region,
    @Nullable URI endpoint) {

  static final String PREFIX = "latchkey.kms.aws";

  private static final Pattern KEY_ID =
      Pattern.compile(
          "(arn:[a-z-]+:kms:[a-z0-9-]+:[0-9]{12}:)?alias/([A-Za-z0-9/_-]|\\{owner}|\\{keyset})+"
              + "|(arn:[a-z-]+:kms:[a-z0-9-]+:[0-9]{12}:key/)?[a-z0-9-]{36}");

  AwsKmsProperties {
    if (!KEY_ID.matcher(keyId).matches()) {
      throw new LatchkeyException(
          "Invalid latchkey.kms.aws.key-id '%s': expected an ID, ARN or alias".formatted(keyId),
          "An alias begins with 'alias/' and may contain '{owner}' and '{keyset}', such as"
              + " alias/latchkey/{owner}/{keyset}.");
    }
    String home = KmsKeyName.region(keyId);
    if (StringUtils.hasText(region) && !home.isEmpty() && !home.equals(region)) {
      throw new LatchkeyException(
          "latchkey.kms.aws.key-id is in %s, but latchkey.kms.aws.region is %s"
              .formatted(home, region),
          "Remove latchkey.kms.aws.region, or name a key in that region.");
    }
  }

  /** The region, or empty for that of the SDK. */
  Optional<String> effectiveRegion() {
    return Optional.of(StringUtils.hasText(region) ? region : KmsKeyName.region(keyId))
        .filter(StringUtils::hasText);
  }
}
