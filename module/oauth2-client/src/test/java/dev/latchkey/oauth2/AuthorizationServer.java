package dev.latchkey.oauth2;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration;
import org.springframework.boot.tomcat.autoconfigure.servlet.TomcatServletWebServerAutoConfiguration;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.config.annotation.web.configuration.EnableWebSecurity;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.ClientAuthenticationMethod;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClient;
import org.springframework.security.oauth2.server.authorization.client.RegisteredClientRepository;
import org.springframework.security.oauth2.server.authorization.settings.AuthorizationServerSettings;
import org.springframework.security.oauth2.server.authorization.settings.OAuth2TokenFormat;
import org.springframework.security.oauth2.server.authorization.settings.TokenSettings;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.context.SecurityContextHolderFilter;

/**
 * Spring's authorization server, where a client may have several secrets, and Alice is always
 * logged in. Its tokens expire so soon that a client asks for a new one each time.
 */
final class AuthorizationServer {

  private final Map<String, Set<String>> secrets = new ConcurrentHashMap<>();
  private final Set<String> redirects = ConcurrentHashMap.newKeySet();
  private final AtomicInteger rejections = new AtomicInteger();
  private final String uri;

  private AuthorizationServer() {
    ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Server.class)
            .web(WebApplicationType.SERVLET)
            .properties(
                "spring.main.banner-mode=off",
                "server.address=127.0.0.1",
                "server.port=0",
                "server.servlet.session.cookie.name=PROVIDER")
            .initializers(each -> each.getBeanFactory().registerSingleton("state", this))
            .run();
    uri = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
  }

  private static final class Shared {
    static final AuthorizationServer SERVER = new AuthorizationServer();
  }

  static AuthorizationServer shared() {
    return Shared.SERVER;
  }

  /** Spring Boot's properties for a provider of this name. */
  String[] provider(String name) {
    String prefix = "spring.security.oauth2.client.provider." + name;
    return new String[] {
      prefix + ".authorization-uri=" + uri + "/oauth2/authorize",
      prefix + ".token-uri=" + uri + "/oauth2/token",
      prefix + ".jwk-set-uri=" + uri + "/oauth2/jwks"
    };
  }

  void allow(String client, String secret) {
    secrets.computeIfAbsent(client, each -> ConcurrentHashMap.newKeySet()).add(secret);
  }

  void allowRedirect(String redirect) {
    redirects.add(redirect);
  }

  void revoke(String client, String secret) {
    secrets.get(client).remove(secret);
  }

  void remove(String client) {
    secrets.remove(client);
  }

  /** How many token requests have failed, such as those with a mixed pair. */
  int rejections() {
    return rejections.get();
  }

  private @Nullable RegisteredClient client(String id) {
    if (!secrets.containsKey(id)) {
      return null;
    }
    return RegisteredClient.withId(id)
        .clientId(id)
        .clientSecret(id)
        .clientAuthenticationMethod(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
        .clientAuthenticationMethod(ClientAuthenticationMethod.CLIENT_SECRET_POST)
        .authorizationGrantType(AuthorizationGrantType.CLIENT_CREDENTIALS)
        .authorizationGrantType(AuthorizationGrantType.AUTHORIZATION_CODE)
        .authorizationGrantType(AuthorizationGrantType.REFRESH_TOKEN)
        .redirectUri(uri)
        .redirectUris(all -> all.addAll(redirects))
        .scope("openid")
        .tokenSettings(
            TokenSettings.builder()
                .accessTokenFormat(OAuth2TokenFormat.REFERENCE)
                .accessTokenTimeToLive(Duration.ofSeconds(30))
                .build())
        .build();
  }

  @Configuration(proxyBeanMethods = false)
  @EnableWebSecurity
  @ImportAutoConfiguration({
    TomcatServletWebServerAutoConfiguration.class,
    SecurityFilterAutoConfiguration.class
  })
  static class Server {

    @Bean
    SecurityFilterChain chain(HttpSecurity http, AuthorizationServer state) {
      Filter filter =
          (request, response, chain) -> {
            String path = ((HttpServletRequest) request).getRequestURI();
            if (path.endsWith("/authorize")) {
              SecurityContextHolder.getContext()
                  .setAuthentication(
                      UsernamePasswordAuthenticationToken.authenticated(
                          "alice",
                          null,
                          List.of(FactorGrantedAuthority.fromAuthority("FACTOR_PASSWORD"))));
            }
            chain.doFilter(request, response);
          };
      return http.oauth2AuthorizationServer(
              server ->
                  server
                      .oidc(Customizer.withDefaults())
                      .clientAuthentication(
                          clients ->
                              clients.errorResponseHandler(
                                  (request, response, failure) -> {
                                    state.rejections.incrementAndGet();
                                    response.setStatus(HttpServletResponse.SC_UNAUTHORIZED);
                                    response.setContentType("application/json");
                                    response.getWriter().write("{\"error\":\"invalid_client\"}");
                                  })))
          .authorizeHttpRequests(requests -> requests.anyRequest().authenticated())
          .addFilterAfter(filter, SecurityContextHolderFilter.class)
          .build();
    }

    /** Filters see only requests that a servlet is mapped for. */
    @Bean
    ServletRegistrationBean<?> servlet() {
      return new ServletRegistrationBean<>(new jakarta.servlet.http.HttpServlet() {}, "/");
    }

    @Bean
    RegisteredClientRepository clients(AuthorizationServer state) {
      return new RegisteredClientRepository() {
        @Override
        public void save(RegisteredClient client) {
          throw new UnsupportedOperationException();
        }

        @Override
        public @Nullable RegisteredClient findById(String id) {
          return state.client(id);
        }

        @Override
        public @Nullable RegisteredClient findByClientId(String id) {
          return state.client(id);
        }
      };
    }

    @Bean
    Authorizations authorizations() {
      return new Authorizations();
    }

    /** The stored form of a secret is the ID of its client. */
    @Bean
    PasswordEncoder passwords(AuthorizationServer state) {
      return new PasswordEncoder() {
        @Override
        public String encode(CharSequence secret) {
          throw new UnsupportedOperationException();
        }

        @Override
        public boolean matches(CharSequence secret, String client) {
          return state.secrets.getOrDefault(client, Set.of()).contains(secret.toString());
        }
      };
    }

    @Bean
    JWKSource<SecurityContext> keys() throws JOSEException {
      return new ImmutableJWKSet<>(new JWKSet(new RSAKeyGenerator(2048).keyID("key").generate()));
    }

    @Bean
    JwtDecoder decoder(JWKSource<SecurityContext> keys) {
      return NimbusJwtDecoder.withJwkSource(keys).build();
    }

    @Bean
    AuthorizationServerSettings settings() {
      return AuthorizationServerSettings.builder().build();
    }
  }
}
