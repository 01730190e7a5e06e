package dev.latchkey.awssecretsmanager;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Secrets in AWS Secrets Manager.
 *
 * @param region Region of the secrets. Defaults to the region that the AWS SDK detects.
 * @param endpoint Address of Secrets Manager and Parameter Store, if it differs from the region's
 *     default address.
 */
@ConfigurationProperties(AwsSecretsProperties.PREFIX)
record AwsSecretsProperties(@Nullable String region, @Nullable URI endpoint) {

  static final String PREFIX = "latchkey.aws";
}
