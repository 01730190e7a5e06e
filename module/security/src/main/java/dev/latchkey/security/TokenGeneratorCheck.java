package dev.latchkey.security;

import dev.latchkey.LatchkeyException;
import java.lang.reflect.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;
import org.springframework.util.ReflectionUtils;

/**
 * Refuses a token generator that would sign with the keyset's {@code JWKSource}, which has public
 * keys only. Spring's generators have no getters: if their fields change, nothing is refused.
 */
final class TokenGeneratorCheck implements BeanPostProcessor {

  private static final String GENERATORS =
      "org.springframework.security.oauth2.server.authorization.token.";

  @Override
  public Object postProcessBeforeInitialization(Object bean, String name) {
    if (signsWithPublicKeys(bean)) {
      throw new LatchkeyException(
          "Bean '%s' signs with a NimbusJwtEncoder, but the keyset's JWKSource has public keys only"
              .formatted(name),
          "Inject the JwtEncoder instead of the JWKSource, and pass it on: new JwtGenerator(jwtEncoder).");
    }
    return bean;
  }

  private static boolean signsWithPublicKeys(@Nullable Object part) {
    if (part instanceof NimbusJwtEncoder) {
      return field(part, "jwkSource") instanceof PublicKeys;
    }
    if (part == null || !part.getClass().getName().startsWith(GENERATORS)) {
      return false;
    }
    return field(part, "tokenGenerators") instanceof List<?> generators
        ? generators.stream().anyMatch(TokenGeneratorCheck::signsWithPublicKeys)
        : signsWithPublicKeys(field(part, "jwtEncoder"));
  }

  private static @Nullable Object field(Object owner, String name) {
    Field field = ReflectionUtils.findField(owner.getClass(), name);
    return field != null && field.trySetAccessible()
        ? ReflectionUtils.getField(field, owner)
        : null;
  }
}
