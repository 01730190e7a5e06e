package dev.latchkey.samples.recipes.encryptors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.autoconfigure.RotatingKeyAutoConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.security.KeysetSecurityAutoConfiguration;
import dev.latchkey.test.LatchkeyTest;
import dev.latchkey.test.LatchkeyTester;
import java.time.Instant;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.convert.ConversionService;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.client.registration.InMemoryClientRegistrationRepository;
import org.springframework.security.oauth2.core.AuthorizationGrantType;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AccessToken.TokenType;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.session.jdbc.JdbcIndexedSessionRepository;
import org.springframework.transaction.support.TransactionTemplate;

/** Uses Spring Security's encryptors on a database. */
@SpringBootTest(
    classes = {EncryptorsTests.Database.class, EncryptedClients.class, EncryptedSessions.class},
    properties = "latchkey.keysets.data.template=AES256_GCM")
@ImportAutoConfiguration({
  KeysetAutoConfiguration.class,
  RotatingKeyAutoConfiguration.class,
  KeysetSecurityAutoConfiguration.class
})
@LatchkeyTest
class EncryptorsTests {

  @Autowired private ApplicationContext context;

  @Autowired private LatchkeyTester latchkey;

  @Test
  void storesTokensOfClientsEncrypted() {
    OAuth2AuthorizedClientService clients = context.getBean(OAuth2AuthorizedClientService.class);
    ClientRegistration shop =
        context.getBean(ClientRegistrationRepository.class).findByRegistrationId("shop");
    Instant now = Instant.now();
    clients.saveAuthorizedClient(
        new OAuth2AuthorizedClient(
            shop,
            "alice",
            new OAuth2AccessToken(TokenType.BEARER, "access-canary", now, now.plusSeconds(60)),
            new OAuth2RefreshToken("refresh-canary", now)),
        new TestingAuthenticationToken("alice", null));

    latchkey.rotate("data");

    OAuth2AuthorizedClient loaded = clients.loadAuthorizedClient("shop", "alice");
    assertThat(loaded.getAccessToken().getTokenValue()).isEqualTo("access-canary");
    assertThat(loaded.getRefreshToken().getTokenValue()).isEqualTo("refresh-canary");
    assertThat(
            stored(
                "select access_token_value from oauth2_authorized_client union all"
                    + " select refresh_token_value from oauth2_authorized_client",
                context.getBean(DataSource.class)))
        .hasSize(2)
        .noneMatch(value -> value.contains("canary"));
  }

  @Test
  void storesSessionsEncrypted() {
    storesSessionEncrypted(
        context.getBean(JdbcIndexedSessionRepository.class), context.getBean(DataSource.class));
  }

  private static <S extends Session> void storesSessionEncrypted(
      SessionRepository<S> sessions, DataSource database) {
    S session = sessions.createSession();
    session.setAttribute("card", "card-canary");
    sessions.save(session);

    assertThat(sessions.findById(session.getId()).<String>getAttribute("card"))
        .isEqualTo("card-canary");
    assertThat(stored("select attribute_bytes from spring_session_attributes", database))
        .hasSize(1)
        .noneMatch(value -> value.contains("canary"));
  }

  private static List<String> stored(String query, DataSource database) {
    return new JdbcTemplate(database).query(query, (row, number) -> new String(row.getBytes(1)));
  }

  @Configuration(proxyBeanMethods = false)
  static class Database {

    @Bean
    DataSource database() {
      return new EmbeddedDatabaseBuilder()
          .setType(EmbeddedDatabaseType.H2)
          .generateUniqueName(true)
          .addScripts(
              "org/springframework/security/oauth2/client/oauth2-client-schema.sql",
              "org/springframework/session/jdbc/schema-h2.sql")
          .build();
    }

    @Bean
    JdbcTemplate jdbc(DataSource database) {
      return new JdbcTemplate(database);
    }

    @Bean
    ClientRegistrationRepository registrations() {
      return new InMemoryClientRegistrationRepository(
          ClientRegistration.withRegistrationId("shop")
              .clientId("shop")
              .authorizationGrantType(AuthorizationGrantType.CLIENT_CREDENTIALS)
              .tokenUri("https://issuer.example.org/oauth2/token")
              .build());
    }

    @Bean
    JdbcIndexedSessionRepository sessions(
        JdbcTemplate jdbc, ConversionService springSessionConversionService) {
      var sessions =
          new JdbcIndexedSessionRepository(
              jdbc, new TransactionTemplate(new JdbcTransactionManager(jdbc.getDataSource())));
      sessions.setConversionService(springSessionConversionService);
      return sessions;
    }
  }
}
