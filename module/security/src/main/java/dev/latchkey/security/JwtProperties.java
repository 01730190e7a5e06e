package dev.latchkey.security;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The application's own tokens.
 *
 * @param keyset Keyset for tokens that becomes the application's own JwtEncoder and JwtDecoder, and
 *     its JWKSource if it has public keys. Spring's authorization server and resource server use
 *     these beans.
 * @param types Values of the 'typ' header that the application's JwtDecoder accepts, such as 'JWT,
 *     at+jwt'. Defaults to 'JWT', which includes tokens without this header.
 */
@ConfigurationProperties("latchkey.security.jwt")
record JwtProperties(@Nullable String keyset, @Nullable List<String> types) {}
