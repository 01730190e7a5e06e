package dev.latchkey.security;

import com.nimbusds.jose.jwk.source.JWKSource;
import dev.latchkey.annotation.internal.ConfiguredKeysets;
import dev.latchkey.annotation.internal.KeysetBeanProvider;
import dev.latchkey.annotation.internal.KeysetBeanType;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.internal.token.JwkSets;
import java.util.ArrayList;
import java.util.List;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.ReactiveJwtDecoder;
import org.springframework.util.ClassUtils;

/** Adds Spring Security's types to the keysets that suit them. */
final class SecurityBeanProvider implements KeysetBeanProvider {

  @Override
  public List<KeysetBeanType> beans(ConfiguredKeysets.Keyset keyset) {
    return switch (keyset.template().family()) {
      case AEAD -> List.of(bean(KeysetEncryptors.class, "encryptors"));
      case JWT_MAC -> withDecoders(List.of(bean(JwtEncoder.class, "macEncoder")));
      case JWT_SIGNATURE -> JwkSets.canHold(keyset.template()) ? tokens(keyset) : List.of();
      default -> List.of();
    };
  }

  private static List<KeysetBeanType> tokens(ConfiguredKeysets.Keyset keyset) {
    List<KeysetBeanType> tokens = new ArrayList<>();
    if (keyset.access() != KeysetAccess.PUBLIC) {
      tokens.add(bean(JwtEncoder.class, "encoder"));
    }
    tokens.add(bean(JWKSource.class, "source"));
    return withDecoders(tokens);
  }

  private static List<KeysetBeanType> withDecoders(List<KeysetBeanType> others) {
    List<KeysetBeanType> beans = new ArrayList<>(others);
    beans.add(bean(JwtDecoder.class, "decoder"));
    if (ClassUtils.isPresent(
        "reactor.core.publisher.Mono", SecurityBeanProvider.class.getClassLoader())) {
      beans.add(
          new KeysetBeanType(ReactiveJwtDecoder.class, "latchkeyReactiveSecurityBeans", "decoder"));
    }
    return beans;
  }

  private static KeysetBeanType bean(Class<?> type, String factoryMethod) {
    return new KeysetBeanType(type, "latchkeySecurityBeans", factoryMethod);
  }
}
