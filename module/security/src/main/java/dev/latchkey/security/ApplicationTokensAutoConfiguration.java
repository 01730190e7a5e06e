package dev.latchkey.security;

import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.latchkey.annotation.internal.ConfiguredKeysets;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.live.internal.KeysetRegistry;
import jakarta.servlet.Filter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import org.springframework.security.web.context.SecurityContextHolderFilter;
import reactor.core.publisher.Mono;

/**
 * Auto-configuration of the application's own tokens: makes the keyset that {@code
 * latchkey.security.jwt.keyset} names the one that Spring's authorization server and resource
 * server use.
 *
 * <p>It precedes theirs, which look for such beans before those of keysets are registered.
 *
 * @since 0.1
 */
@AutoConfiguration(
    beforeName = {
      "org.springframework.boot.security.oauth2.server.authorization.autoconfigure.servlet.OAuth2AuthorizationServerJwtAutoConfiguration",
      "org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerAutoConfiguration",
      "org.springframework.boot.security.oauth2.server.resource.autoconfigure.reactive.ReactiveOAuth2ResourceServerAutoConfiguration"
    })
@ConditionalOnBooleanProperty(name = "latchkey.enabled", matchIfMissing = true)
@ConditionalOnProperty(ApplicationTokensAutoConfiguration.KEYSET)
@EnableConfigurationProperties(JwtProperties.class)
public final class ApplicationTokensAutoConfiguration {

  static final String KEYSET = "latchkey.security.jwt.keyset";

  private final String keyset;

  ApplicationTokensAutoConfiguration(Environment environment) {
    this.keyset = environment.getRequiredProperty(KEYSET);
  }

  @Bean
  static ApplicationTokensCheck latchkeyApplicationTokensCheck(Environment environment) {
    return new ApplicationTokensCheck(environment);
  }

  @Bean
  @Conditional(HoldsPrivateKeys.class)
  JwtEncoder latchkeyJwtEncoder(SecurityBeans beans, Environment environment) {
    return hasSharedSecrets(environment) ? beans.macEncoder(keyset) : beans.encoder(keyset);
  }

  @Bean
  @Conditional(HasPublicKeys.class)
  JWKSource<SecurityContext> latchkeyJwkSource(SecurityBeans beans) {
    return beans.source(keyset);
  }

  @Bean
  @ConditionalOnMissingBean(JwtDecoder.class)
  NimbusJwtDecoder latchkeyJwtDecoder(
      SecurityBeans beans,
      JwtProperties properties,
      Environment environment,
      ObjectProvider<OAuth2TokenValidator<Jwt>> validators) {
    return decoder(beans, properties, environment, validators);
  }

  private static NimbusJwtDecoder decoder(
      SecurityBeans beans,
      JwtProperties properties,
      Environment environment,
      ObjectProvider<OAuth2TokenValidator<Jwt>> validators) {
    String keyset = environment.getRequiredProperty(KEYSET);
    NimbusJwtDecoder decoder = beans.decoder(keyset);
    decoder.setJwtValidator(
        TokenValidators.of(environment, properties, validators.orderedStream().toList()));
    return decoder;
  }

  private static boolean hasSharedSecrets(Environment environment) {
    ConfiguredKeysets.Keyset keyset =
        ConfiguredKeysets.from(environment).keysets().get(environment.getProperty(KEYSET, ""));
    return keyset != null && keyset.template().family() == PrimitiveFamily.JWT_MAC;
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Mono.class)
  static class ReactiveConfiguration {

    @Bean
    @ConditionalOnMissingBean
    ReactiveJwtDecoder latchkeyReactiveJwtDecoder(
        SecurityBeans beans,
        JwtProperties properties,
        Environment environment,
        ObjectProvider<OAuth2TokenValidator<Jwt>> validators) {
      return ReactiveSecurityBeans.adapt(decoder(beans, properties, environment, validators));
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({HttpSecurity.class, Filter.class})
  static class MetadataConfiguration {

    @Bean
    Customizer<HttpSecurity> latchkeySigningAlgorithmCustomizer(
        KeysetRegistry keysets, JwtProperties properties) {
      return http ->
          http.addFilterBefore(
              new SigningAlgorithmFilter(String.valueOf(properties.keyset()), keysets),
              SecurityContextHolderFilter.class);
    }
  }

  static final class HasPublicKeys implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      return !hasSharedSecrets(context.getEnvironment());
    }
  }

  static final class HoldsPrivateKeys implements Condition {

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
      Environment environment = context.getEnvironment();
      String access = "latchkey.keysets.%s.access".formatted(environment.getProperty(KEYSET));
      return Binder.get(environment)
              .bind(ConfigurationPropertyName.adapt(access, '.'), Bindable.of(KeysetAccess.class))
              .orElse(KeysetAccess.OWN)
          != KeysetAccess.PUBLIC;
    }
  }
}
