package dev.latchkey.store.internal;

import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Detects a source that resolves {@code vault@} only because that is the default prefix. */
public final class ForgottenPrefix {

  private static final Logger logger = LoggerFactory.getLogger(ForgottenPrefix.class);

  private ForgottenPrefix() {}

  /** Warns if the source takes over from a Vault that the application is configured to use. */
  public static void warnOf(SecretSource source, Environment environment) {
    Class<?> type = AopUtils.getTargetClass(source);
    if (ClassUtils.getMethod(type, "prefix").getDeclaringClass() == SecretSource.class
        && StoreChoice.hasVault(environment)) {
      logger.warn(
          "{} answers vault@ references instead of the server at latchkey.vault.uri, because it"
              + " does not override prefix(). Return a prefix of its own there, or \"vault\" if"
              + " this is intended",
          type.getName());
    }
  }
}
