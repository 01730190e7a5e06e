package dev.latchkey.security;

import dev.latchkey.LatchkeyException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.convert.DurationUnit;

/**
 * The application's own tokens.
 *
 * @param keyset Keyset for tokens that becomes the application's own JwtEncoder and JwtDecoder, and
 *     its JWKSource if it has public keys. Spring's authorization server and resource server use
 *     these beans.
 * @param types Values of the 'typ' header that the application's JwtDecoder accepts, such as 'JWT,
 *     at+jwt'. Defaults to 'JWT', which includes tokens without this header.
 * @param clockSkew How long the JwtDecoder of each keyset accepts a token after it has expired, and
 *     before it is valid. Defaults to Spring Security's 60 seconds. Set it to 0 if the decoder
 *     replaces JJWT, which has no tolerance.
 */
@ConfigurationProperties("latchkey.security.jwt")
record JwtProperties(
    @Nullable String keyset,
    @Nullable List<String> types,
    @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration clockSkew) {

  JwtProperties {
    if (clockSkew != null && clockSkew.isNegative()) {
      throw new LatchkeyException(
          "latchkey.security.jwt.clock-skew is negative", "Set it to 0 or more, such as 30s.");
    }
  }
}
