package dev.latchkey.backup.internal;

import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.util.List;
import java.util.stream.Stream;
import org.springframework.context.ConfigurableApplicationContext;

/** Names the secrets that an attacker with the application's access can read. Reads no value. */
public final class ExposedSecrets {

  private ExposedSecrets() {}

  /** The paths that the application refers to, at startup or later, in any source. */
  public static List<String> of(ConfigurableApplicationContext context) {
    UsedSecrets used =
        new UsedSecrets(context.getEnvironment(), context.getBean(RotatingSecrets.class));
    LateReferences late = LateReferences.in(context);
    return Stream.concat(
            Stream.concat(used.paths().stream(), late.references().stream())
                .map(each -> UsedSecrets.pathOf(each).toString()),
            late.computed().stream().map(each -> each + "... (the rest is not known at startup)"))
        .distinct()
        .sorted()
        .toList();
  }
}
