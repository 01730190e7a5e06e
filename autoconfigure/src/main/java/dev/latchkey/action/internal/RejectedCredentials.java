package dev.latchkey.action.internal;

import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.BeanPostProcessor;

/**
 * Names a rejected login as the reason why the application failed to load. Hibernate, for example,
 * reports only that it cannot determine its dialect.
 */
final class RejectedCredentials implements BeanPostProcessor {

  /** A failed context no longer has its beans. */
  private volatile @Nullable RotatingSecrets secrets;

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (bean instanceof RotatingSecrets found) {
      secrets = found;
    }
    return bean;
  }

  Optional<Report> report() {
    return Stream.ofNullable(secrets)
        .flatMap(it -> it.lastRejections().stream())
        .findFirst()
        .map(it -> Report.error(ExitCode.FAILED, it.message().toString(), it.remedy().toString()));
  }
}
