package dev.latchkey.docs.slices.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.jjwt.JjwtKeys;
import io.jsonwebtoken.Jwts;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.webmvc.test.autoconfigure.WebMvcTest;
import org.springframework.context.annotation.Bean;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.test.web.servlet.assertj.MockMvcTester;

/** A slice of an application that accepts its own tokens. */
@WebMvcTest(
    properties = {
      "latchkey.vault.uri=http://127.0.0.1:1",
      "latchkey.keysets.tokens.template=JWT_ES256",
      "latchkey.security.jwt.keyset=tokens",
      "spring.security.oauth2.resourceserver.jwt.issuer-uri=http://127.0.0.1:1"
    })
class TokenSliceTests {

  @Autowired MockMvcTester mvc;
  @Autowired JwtEncoder encoder;

  @Test
  void acceptsTheApplicationsOwnTokens() {
    JwtClaimsSet alice =
        JwtClaimsSet.builder().issuer("http://127.0.0.1:1").subject("alice").build();
    String token = encoder.encode(JwtEncoderParameters.from(alice)).getTokenValue();

    assertThat(mvc.get().uri("/")).hasStatus(401);
    assertThat(mvc.get().uri("/").header("Authorization", "Bearer " + token)).hasStatus(404);
  }

  @Test
  void acceptsTokensOfJjwt(@RotatingKey("tokens") JjwtKeys keys) {
    String token = keys.sign(Jwts.builder().issuer("http://127.0.0.1:1").subject("alice"));

    assertThat(mvc.get().uri("/").header("Authorization", "Bearer " + token)).hasStatus(404);
  }

  @SpringBootConfiguration(proxyBeanMethods = false)
  @EnableAutoConfiguration
  @EnableWebSecurity
  static class Application {

    @Bean
    SecurityFilterChain resources(HttpSecurity http) {
      return http.authorizeHttpRequests(all -> all.anyRequest().authenticated())
          .oauth2ResourceServer(server -> server.jwt(Customizer.withDefaults()))
          .build();
    }
  }
}
