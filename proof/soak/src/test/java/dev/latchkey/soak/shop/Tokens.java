package dev.latchkey.soak.shop;

import java.time.Duration;
import java.time.Instant;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.stereotype.Component;

/** Signs and verifies tokens with Spring Security's interfaces. */
@Component
class Tokens {

  private final BeanFactory beans;

  Tokens(BeanFactory beans) {
    this.beans = beans;
  }

  String sign(Keyset keyset, String subject) {
    JwtClaimsSet claims =
        JwtClaimsSet.builder()
            .subject(subject)
            .expiresAt(Instant.now().plus(Duration.ofMinutes(1)))
            .build();
    return beans
        .getBean(keyset.id() + "JwtEncoder", JwtEncoder.class)
        .encode(JwtEncoderParameters.from(claims))
        .getTokenValue();
  }

  /** Returns the subject. */
  String verify(Keyset keyset, String token) {
    return String.valueOf(
        beans.getBean(keyset.id() + "JwtDecoder", JwtDecoder.class).decode(token).getSubject());
  }
}
