package dev.latchkey.jjwt;

import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.key.live.internal.KeysetRegistry;
import io.jsonwebtoken.security.SecureDigestAlgorithm;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;

/**
 * Auto-configuration of {@code @RotatingKey("tokens") JjwtKeys}.
 *
 * @since 0.1
 */
@AutoConfiguration(after = KeysetAutoConfiguration.class)
@ConditionalOnClass(SecureDigestAlgorithm.class)
@ConditionalOnBean(KeysetRegistry.class)
public final class JjwtAutoConfiguration {

  @Bean
  JjwtBeans latchkeyJjwtBeans(KeysetRegistry keysets) {
    return new JjwtBeans(keysets);
  }
}
