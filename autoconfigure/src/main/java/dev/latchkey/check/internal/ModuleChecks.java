package dev.latchkey.check.internal;

import dev.latchkey.store.Backend;
import java.util.List;
import org.springframework.core.env.Environment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.ClassUtils;

/**
 * Checks a module's requirements at the server, besides keysets and secrets. Registered in {@code
 * META-INF/spring.factories}.
 */
public interface ModuleChecks {

  /** The checks that follow from an application's configuration. Asks no server. */
  List<Check> checks(Environment environment);

  /** The checks of all modules on the class path. */
  static List<Check> in(Environment environment) {
    return SpringFactoriesLoader.loadFactories(
            ModuleChecks.class, ClassUtils.getDefaultClassLoader())
        .stream()
        .flatMap(each -> each.checks(environment).stream())
        .toList();
  }

  /** One check, which changes nothing. */
  interface Check {

    /** Names the subject of the check, such as {@code certificate web}. */
    String subject();

    /** Returns the policy rules that this check needs and the login lacks. */
    List<String> missingRules(Backend backend);

    /**
     * Returns what was found.
     *
     * @throws dev.latchkey.LatchkeyException if the application would not start
     */
    String run(Backend backend);
  }
}
