package dev.latchkey.security;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimNames;
import org.springframework.security.oauth2.jwt.JwtClaimValidator;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.JwtTypeValidator;
import org.springframework.security.oauth2.jwt.JwtValidators;
import org.springframework.util.StringUtils;

/** What the application's decoder validates: everything that Spring Boot's own decoder does. */
final class TokenValidators {

  private static final String RESOURCE_SERVER = "spring.security.oauth2.resourceserver.jwt.";

  private TokenValidators() {}

  static OAuth2TokenValidator<Jwt> of(
      Environment environment,
      JwtProperties properties,
      List<OAuth2TokenValidator<Jwt>> additional) {
    List<OAuth2TokenValidator<Jwt>> validators = new ArrayList<>(additional);
    String issuer = environment.getProperty(RESOURCE_SERVER + "issuer-uri");
    if (StringUtils.hasText(issuer)) {
      validators.add(new JwtIssuerValidator(issuer));
    }
    List<String> audiences =
        Binder.get(environment)
            .bind(RESOURCE_SERVER + "audiences", Bindable.listOf(String.class))
            .orElse(List.of());
    if (!audiences.isEmpty()) {
      validators.add(
          new JwtClaimValidator<@Nullable List<String>>(
              JwtClaimNames.AUD,
              claim -> claim != null && !Collections.disjoint(claim, audiences)));
    }
    List<String> types = properties.types();
    if (types != null) {
      JwtTypeValidator type = new JwtTypeValidator(types);
      type.setAllowEmpty(types.contains("JWT"));
      validators.add(type);
    }
    return withDefaults(validators, properties.clockSkew());
  }

  /** Adds Spring's default validators, except for those whose type is present. */
  static OAuth2TokenValidator<Jwt> withDefaults(
      List<OAuth2TokenValidator<Jwt>> own, @Nullable Duration clockSkew) {
    List<OAuth2TokenValidator<Jwt>> validators = new ArrayList<>(own);
    if (clockSkew != null) {
      validators.add(new JwtTimestampValidator(clockSkew));
    }
    return validators.isEmpty()
        ? JwtValidators.createDefault()
        : JwtValidators.createDefaultWithValidators(validators);
  }
}
