package dev.latchkey.autoconfigure;

import dev.latchkey.autoconfigure.internal.SharedConfiguration;
import dev.latchkey.autoconfigure.key.KeysetAutoConfiguration;
import dev.latchkey.autoconfigure.secret.RotatingSecretAutoConfiguration;
import dev.latchkey.client.SecretClientAutoConfiguration;
import dev.latchkey.warmup.internal.WarmUp;
import java.lang.reflect.Method;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Loads the classes that Spring inspects for the beans that every application has. */
final class BeansWarmUp implements WarmUp {

  @Override
  public boolean isUseful(Environment environment) {
    return true;
  }

  @Override
  public void run() {
    List.of(
            SharedConfiguration.class,
            LookupAutoConfiguration.class,
            RotatingKeyAutoConfiguration.class,
            RotatingSecretAutoConfiguration.class,
            KeysetAutoConfiguration.class,
            RotationEndpointAutoConfiguration.class,
            SecretClientAutoConfiguration.class)
        .forEach(BeansWarmUp::load);
  }

  private static void load(Class<?> configuration) {
    configuration.getDeclaredAnnotations();
    for (Method method : configuration.getDeclaredMethods()) {
      if (method.isAnnotationPresent(Bean.class)) {
        method.getReturnType().getDeclaredMethods();
        method.getReturnType().getDeclaredFields();
      }
    }
  }
}
