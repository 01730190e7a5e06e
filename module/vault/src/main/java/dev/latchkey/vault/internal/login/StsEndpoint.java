package dev.latchkey.vault.internal.login;

import dev.latchkey.LatchkeyException;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The endpoint of AWS STS that a login is signed for. Each endpoint accepts signatures of one
 * region only, and Vault uses the global one unless it is configured otherwise.
 *
 * @param region null if neither the properties nor the address name it
 */
record StsEndpoint(URI uri, @Nullable String region) {

  private static final URI GLOBAL = URI.create("https://sts.amazonaws.com/");
  private static final String GLOBAL_REGION = "us-east-1";

  /** Matches regional endpoints, including endpoints for FIPS and in a VPC. */
  private static final Pattern REGIONAL =
      Pattern.compile("(?:^|\\.)sts(?:-fips)?\\.([a-z]+(?:-[a-z]+)+-\\d+)\\.");

  /**
   * @param ambient the region of the environment, used if its partition has no global endpoint
   */
  static StsEndpoint of(@Nullable URI uri, @Nullable String region, String ambient) {
    String configured = StringUtils.hasText(region) ? region : null;
    if (uri == null) {
      boolean isOtherPartition = ambient.startsWith("cn-") || ambient.startsWith("us-gov-");
      return in(configured != null ? configured : isOtherPartition ? ambient : GLOBAL_REGION);
    }
    String accepted = regionOf(String.valueOf(uri.getHost()));
    if (accepted != null && configured != null && !accepted.equals(configured)) {
      throw new LatchkeyException(
          "latchkey.vault.aws-iam.region is %s, but %s accepts only signatures for %s"
              .formatted(configured, uri, accepted),
          "Remove latchkey.vault.aws-iam.region or latchkey.vault.aws-iam.endpoint-uri.");
    }
    return new StsEndpoint(uri, accepted != null ? accepted : configured);
  }

  private static StsEndpoint in(String region) {
    String domain = region.startsWith("cn-") ? "amazonaws.com.cn" : "amazonaws.com";
    return new StsEndpoint(
        region.equals(GLOBAL_REGION)
            ? GLOBAL
            : URI.create("https://sts.%s.%s/".formatted(region, domain)),
        region);
  }

  private static @Nullable String regionOf(String host) {
    Matcher regional = REGIONAL.matcher(host);
    return regional.find()
        ? regional.group(1)
        : host.equals(GLOBAL.getHost()) ? GLOBAL_REGION : null;
  }
}
