package dev.latchkey.awsparameterstore;

import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * Secrets in AWS Parameter Store. The module for Secrets Manager has the same properties.
 *
 * @param region Region of the secrets. Defaults to the region that the AWS SDK detects.
 * @param endpoint Address of Secrets Manager and Parameter Store, if it differs from the region's
 *     default address.
 */
@ConfigurationProperties(ParameterStoreProperties.PREFIX)
record ParameterStoreProperties(@Nullable String region, @Nullable URI endpoint) {

  static final String PREFIX = "latchkey.aws";
}
