package dev.latchkey.samples.recipes.encryptors;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.annotation.RotatingKey;
import dev.latchkey.security.KeysetEncryptors;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.security.crypto.encrypt.TextEncryptor;
import org.springframework.security.oauth2.client.JdbcOAuth2AuthorizedClientService;
import org.springframework.security.oauth2.client.OAuth2AuthorizedClient;
import org.springframework.security.oauth2.client.registration.ClientRegistrationRepository;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;

@Configuration(proxyBeanMethods = false)
class EncryptedClients {

  @Bean
  JdbcOAuth2AuthorizedClientService authorizedClients(
      JdbcOperations jdbc,
      ClientRegistrationRepository registrations,
      @RotatingKey("data") KeysetEncryptors encryptors) {
    TextEncryptor tokens = encryptors.text("oauth2_authorized_client");
    var service = new JdbcOAuth2AuthorizedClientService(jdbc, registrations);
    var parameters = new JdbcOAuth2AuthorizedClientService.OAuth2AuthorizedClientParametersMapper();
    service.setAuthorizedClientParametersMapper(
        client -> {
          List<SqlParameterValue> encrypted = new ArrayList<>(parameters.apply(client));
          encrypted.replaceAll(value -> encrypt(value, tokens));
          return encrypted;
        });
    var rows = new JdbcOAuth2AuthorizedClientService.OAuth2AuthorizedClientRowMapper(registrations);
    service.setAuthorizedClientRowMapper(
        (row, number) -> decrypt(rows.mapRow(row, number), tokens));
    return service;
  }

  /** The values of both tokens are the only BLOBs. */
  private static SqlParameterValue encrypt(SqlParameterValue value, TextEncryptor tokens) {
    return value.getSqlType() == Types.BLOB && value.getValue() instanceof byte[] token
        ? new SqlParameterValue(
            Types.BLOB, tokens.encrypt(new String(token, UTF_8)).getBytes(UTF_8))
        : value;
  }

  private static OAuth2AuthorizedClient decrypt(
      OAuth2AuthorizedClient stored, TextEncryptor tokens) {
    OAuth2AccessToken access = stored.getAccessToken();
    @Nullable OAuth2RefreshToken refresh = stored.getRefreshToken();
    return new OAuth2AuthorizedClient(
        stored.getClientRegistration(),
        stored.getPrincipalName(),
        new OAuth2AccessToken(
            access.getTokenType(),
            tokens.decrypt(access.getTokenValue()),
            access.getIssuedAt(),
            access.getExpiresAt(),
            access.getScopes()),
        refresh == null
            ? null
            : new OAuth2RefreshToken(
                tokens.decrypt(refresh.getTokenValue()), refresh.getIssuedAt()));
  }
}
