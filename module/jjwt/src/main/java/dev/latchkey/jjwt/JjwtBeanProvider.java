package dev.latchkey.jjwt;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.internal.ConfiguredKeysets;
import dev.latchkey.annotation.internal.KeysetBeanProvider;
import dev.latchkey.annotation.internal.KeysetBeanType;
import dev.latchkey.key.live.internal.TokenSignatures;
import java.util.List;
import java.util.Optional;

/** Adds {@link JjwtKeys} to the keysets for tokens, if the application's JJWT can use them. */
final class JjwtBeanProvider implements KeysetBeanProvider {

  @Override
  public List<KeysetBeanType> beans(ConfiguredKeysets.Keyset keyset) {
    return TokenSignatures.supports(keyset.template()) && JjwtVersion.isSupported()
        ? List.of(new KeysetBeanType(JjwtKeys.class, "latchkeyJjwtBeans", "keys"))
        : List.of();
  }

  @Override
  public Optional<LatchkeyException> whyUnavailable(Class<?> type) {
    return type == JjwtKeys.class && !JjwtVersion.isSupported()
        ? Optional.of(JjwtVersion.unsupported())
        : Optional.empty();
  }
}
