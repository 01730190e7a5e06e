package dev.latchkey.vault.internal.client;

import java.util.List;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.ClassUtils;

/**
 * A secrets engine that another module uses, with the application's login. Registered in {@code
 * META-INF/spring.factories}.
 */
public interface VaultEngine {

  /** The rules that an application's configuration needs in its policy. Asks no server. */
  List<PolicyLine> rules(Environment environment);

  /** The rules of all engines on the class path. */
  static List<PolicyLine> allRules(Environment environment) {
    return SpringFactoriesLoader.loadFactories(
            VaultEngine.class, ClassUtils.getDefaultClassLoader())
        .stream()
        .flatMap(each -> each.rules(environment).stream())
        .toList();
  }
}
