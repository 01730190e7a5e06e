package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.security.autoconfigure.SecurityAutoConfiguration;
import org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration;
import org.springframework.boot.security.oauth2.server.authorization.autoconfigure.servlet.OAuth2AuthorizationServerJwtAutoConfiguration;
import org.springframework.boot.security.oauth2.server.resource.autoconfigure.OAuth2ResourceServerAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.JwsHeader;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.token.DelegatingOAuth2TokenGenerator;
import org.springframework.security.oauth2.server.authorization.token.JwtGenerator;
import org.springframework.security.oauth2.server.authorization.token.OAuth2TokenGenerator;

/** Tests which encoder, decoder and source is injected, with Spring Boot's auto-configuration. */
@Tag("slow")
class ApplicationTokensTests {

  private static final String OWN = "latchkey.security.jwt.keyset=tokens";

  private final WebApplicationContextRunner runner =
      new WebApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  KeysetAutoConfiguration.class,
                  RotatingKeyAutoConfiguration.class,
                  KeysetSecurityAutoConfiguration.class,
                  ApplicationTokensAutoConfiguration.class,
                  OAuth2AuthorizationServerJwtAutoConfiguration.class,
                  OAuth2ResourceServerAutoConfiguration.class,
                  SecurityAutoConfiguration.class,
                  ServletWebSecurityAutoConfiguration.class))
          .withPropertyValues(
              "latchkey.store.type=memory", "latchkey.keysets.tokens.template=JWT_ES256");

  @Test
  void injectsTypesOfKeysetsByTheirName() {
    runner
        .withUserConfiguration(Issuer.class)
        .withPropertyValues(
            "latchkey.keysets.sessions.template=JWT_HS256",
            "latchkey.keysets.data.template=AES256_GCM")
        .run(
            context -> {
              Issuer issuer = context.getBean(Issuer.class);
              String token = token(issuer.encoder, JwtClaimsSet.builder().subject("a"));
              assertThat(issuer.decoder.decode(token).getSubject()).isEqualTo("a");
              String session = token(issuer.sessions, JwtClaimsSet.builder().subject("b"));
              assertThat(issuer.sessionDecoder.decode(session).getSubject()).isEqualTo("b");
              assertThat(issuer.source).isInstanceOf(PublicKeys.class);
              assertThat(issuer.encryptors.text("a").encrypt("b")).isNotEqualTo("b");
            });
  }

  @Test
  void leavesTheApplicationsOwnKeyAloneWithoutTheProperty() {
    runner
        .withUserConfiguration(Issuer.class)
        .run(
            context -> {
              assertThat(context.getBean(JWKSource.class)).isInstanceOf(ImmutableJWKSet.class);
              assertThat(context.getBean(JwtDecoder.class))
                  .isNotSameAs(context.getBean(Issuer.class).decoder);
              assertThat(context.getBean(HttpSecurity.class).getSharedObject(JwtEncoder.class))
                  .isInstanceOf(NimbusJwtEncoder.class);
            });
  }

  @Test
  void makesAKeysetTheApplicationsOwn() {
    runner
        .withPropertyValues(OWN)
        .run(
            context -> {
              assertThat(context.getBean(JWKSource.class)).isInstanceOf(PublicKeys.class);
              assertThat(context.getBean(JwtEncoder.class)).isInstanceOf(TinkJwtEncoder.class);
              assertThat(context).doesNotHaveBean("jwkSource").doesNotHaveBean("jwtDecoder");
              String token =
                  token(context.getBean(JwtEncoder.class), JwtClaimsSet.builder().subject("a"));
              assertThat(context.getBean(JwtDecoder.class).decode(token).getSubject())
                  .isEqualTo("a");
            });
  }

  @Test
  void saysToInjectTheEncoderWhenAGeneratorSignsWithTheSource() {
    runner
        .withPropertyValues(OWN)
        .withUserConfiguration(OwnGenerator.class)
        .run(
            context ->
                assertThat(context)
                    .getFailure()
                    .rootCause()
                    .hasMessageStartingWith("Bean 'tokenGenerator' signs with a NimbusJwtEncoder"));
  }

  @Configuration(proxyBeanMethods = false)
  static class OwnGenerator {

    @Bean
    OAuth2TokenGenerator<?> tokenGenerator(JWKSource<SecurityContext> source) {
      return new DelegatingOAuth2TokenGenerator(new JwtGenerator(new NimbusJwtEncoder(source)));
    }
  }

  @Test
  void leavesADecoderOfTheApplicationInPlace() {
    JwtDecoder own = token -> null;
    runner
        .withPropertyValues(OWN)
        .withBean("mine", JwtDecoder.class, () -> own)
        .run(context -> assertThat(context.getBean(JwtDecoder.class)).isSameAs(own));
  }

  @Test
  void validatesWhatTheResourceServersPropertiesSay() {
    runner
        .withPropertyValues(
            OWN,
            "latchkey.security.jwt.types=JWT,at+jwt",
            "spring.security.oauth2.resourceserver.jwt.issuer-uri=https://issuer.example.org",
            "spring.security.oauth2.resourceserver.jwt.audiences=shop")
        .run(
            context -> {
              JwtEncoder encoder = context.getBean(JwtEncoder.class);
              JwtDecoder decoder = context.getBean(JwtDecoder.class);
              JwtClaimsSet.Builder valid =
                  JwtClaimsSet.builder()
                      .issuer("https://issuer.example.org")
                      .audience(List.of("shop"));
              assertThat(decoder.decode(token(encoder, valid))).isNotNull();
              assertThat(decoder.decode(token(encoder, valid, "at+jwt"))).isNotNull();
              for (String refused :
                  List.of(
                      token(encoder, valid, "logout+jwt"),
                      token(encoder, JwtClaimsSet.from(valid.build()).issuer("https://other")),
                      token(
                          encoder, JwtClaimsSet.from(valid.build()).audience(List.of("other"))))) {
                assertThatExceptionOfType(JwtValidationException.class)
                    .isThrownBy(() -> decoder.decode(refused));
              }
            });
  }

  @Test
  void verifiesOnlyWithThePublicHalf() {
    WebApplicationContextRunner verifier =
        runner.withPropertyValues(OWN, "latchkey.keysets.tokens.access=public");
    // the in-memory store has no owner's document, so that only definitions can be looked at
    verifier
        .withInitializer(
            context ->
                context.addBeanFactoryPostProcessor(
                    beans -> {
                      assertThat(beans.getBeanNamesForType(JwtEncoder.class)).isEmpty();
                      assertThat(beans.getBeanNamesForType(JWKSource.class))
                          .containsExactlyInAnyOrder("latchkeyJwkSource", "tokensJWKSource");
                      assertThat(beans.getBeanNamesForType(JwtDecoder.class))
                          .containsExactlyInAnyOrder("latchkeyJwtDecoder", "tokensJwtDecoder");
                    }))
        .run(
            context ->
                assertThat(context.getStartupFailure()).isNotInstanceOf(AssertionError.class));
    verifier
        .withBean(RegisteredClientRepository.class, () -> null)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .isInstanceOf(LatchkeyException.class)
                    .hasMessageContaining("access is public: an authorization server must sign"));
  }

  @Test
  void refusesASharedSecretForAnAuthorizationServer() {
    runner
        .withPropertyValues(OWN, "latchkey.keysets.tokens.template=JWT_HS256")
        .withBean(RegisteredClientRepository.class, () -> null)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasMessageContaining(
                        "an authorization server cannot publish keys of JWT_HS256"));
  }

  @Test
  void refusesASecondEncoderOrSource() {
    runner
        .withPropertyValues(OWN)
        .withBean("mine", JwtEncoder.class, () -> parameters -> null)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .isInstanceOf(LatchkeyException.class)
                    .hasMessage(
                        "There are several beans of type JwtEncoder: 'latchkeyJwtEncoder' for"
                            + " keyset tokens, and 'mine'"));
    runner
        .withPropertyValues(OWN)
        .withUserConfiguration(OwnSource.class)
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .isInstanceOf(LatchkeyException.class)
                    .hasMessageContaining("'latchkeyJwkSource' for keyset tokens, and 'mine'"));
  }

  @ParameterizedTest
  @CsvSource({
    "token, there is no keyset of that name, Did you mean 'tokens'?",
    "token, there is no keyset of that name, latchkey.keysets.token.template=JWT_ES256",
    "Tokens, there is no keyset of that name, Did you mean 'tokens'?",
    "sessions, a JWK set can't contain keys of AES256_GCM, such as JWT_ES256"
  })
  void refusesAKeysetThatCannotBeTheApplicationsOwn(String name, String problem, String action) {
    runner
        .withPropertyValues(
            "latchkey.security.jwt.keyset=" + name, "latchkey.keysets.sessions.template=AES256_GCM")
        .run(
            context ->
                assertThat(context.getStartupFailure())
                    .hasMessageContaining("latchkey.security.jwt.keyset is '" + name + "'")
                    .hasMessageContaining(problem)
                    .asInstanceOf(InstanceOfAssertFactories.type(LatchkeyException.class))
                    .extracting(LatchkeyException::action)
                    .asString()
                    .contains(action));
  }

  private static String token(JwtEncoder encoder, JwtClaimsSet.Builder claims) {
    return encoder.encode(JwtEncoderParameters.from(claims.build())).getTokenValue();
  }

  private static String token(JwtEncoder encoder, JwtClaimsSet.Builder claims, String type) {
    JwsHeader header = JwsHeader.with(SignatureAlgorithm.RS256).type(type).build();
    return encoder.encode(JwtEncoderParameters.from(header, claims.build())).getTokenValue();
  }

  static class Issuer {

    @RotatingKey("tokens")
    JwtEncoder encoder;

    @RotatingKey("tokens")
    JwtDecoder decoder;

    @RotatingKey("tokens")
    JWKSource<SecurityContext> source;

    @Autowired(required = false)
    @Qualifier("sessions")
    JwtEncoder sessions;

    @Autowired(required = false)
    @Qualifier("sessions")
    JwtDecoder sessionDecoder;

    @Autowired(required = false)
    @Qualifier("data")
    KeysetEncryptors encryptors;
  }

  @Configuration(proxyBeanMethods = false)
  static class OwnSource {

    @Bean
    JWKSource<SecurityContext> mine() {
      return new ImmutableJWKSet<>(new JWKSet());
    }
  }
}
