package dev.latchkey.security;

import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.live.internal.KeysetRegistry;
import jakarta.servlet.Filter;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;
import reactor.core.publisher.Mono;

/**
 * Auto-configuration of Spring Security's types for keysets, such as {@code @RotatingKey("tokens")
 * JwtEncoder}.
 *
 * @since 0.1
 */
@AutoConfiguration(after = KeysetAutoConfiguration.class)
@ConditionalOnBean(KeysetRegistry.class)
@EnableConfigurationProperties(JwtProperties.class)
public final class KeysetSecurityAutoConfiguration {

  @Bean
  SecurityBeans latchkeySecurityBeans(KeysetRegistry keysets, JwtProperties properties) {
    return new SecurityBeans(keysets, properties.clockSkew());
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Mono.class)
  static class ReactiveConfiguration {

    @Bean
    ReactiveSecurityBeans latchkeyReactiveSecurityBeans(SecurityBeans beans) {
      return new ReactiveSecurityBeans(beans);
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass({HttpSecurity.class, Filter.class})
  static class AuthorizationServerConfiguration {

    /**
     * Spring's authorization server takes the only encoder that it finds, even one that is meant
     * for {@code @RotatingKey} alone: name the one that belongs to the application's keys.
     */
    @Bean
    Customizer<HttpSecurity> latchkeyQualifiedEncodersCustomizer(
        ObjectProvider<JwtEncoder> encoders, ObjectProvider<JWKSource<SecurityContext>> sources) {
      return http -> {
        if (encoders.stream().findAny().isEmpty()) {
          sources.ifUnique(
              source -> http.setSharedObject(JwtEncoder.class, new NimbusJwtEncoder(source)));
        }
      };
    }
  }
}
