package dev.latchkey.oauth2;

import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.server.authorization.InMemoryOAuth2AuthorizationService;
import org.springframework.security.oauth2.server.authorization.OAuth2Authorization;
import org.springframework.security.oauth2.server.authorization.OAuth2AuthorizationService;
import org.springframework.security.oauth2.server.authorization.OAuth2TokenType;

/** Spring's in-memory service behind a lock: its search for a code fails during another login. */
final class Authorizations implements OAuth2AuthorizationService {

  private final OAuth2AuthorizationService memory = new InMemoryOAuth2AuthorizationService();

  @Override
  public synchronized void save(OAuth2Authorization authorization) {
    memory.save(authorization);
  }

  @Override
  public synchronized void remove(OAuth2Authorization authorization) {
    memory.remove(authorization);
  }

  @Override
  public synchronized @Nullable OAuth2Authorization findById(String id) {
    return memory.findById(id);
  }

  @Override
  public synchronized @Nullable OAuth2Authorization findByToken(
      String token, @Nullable OAuth2TokenType type) {
    return memory.findByToken(token, type);
  }
}
