package dev.latchkey.action.internal;

import dev.latchkey.actuate.RotationDescriptor.HiddenReference;
import dev.latchkey.env.internal.raw.HiddenReferences;
import java.util.List;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The references that have no effect in this process, for the status. An override can be intended,
 * so it is not a problem. No secret is read.
 */
record HiddenSecrets(List<HiddenReference> references) {

  static HiddenSecrets in(ConfigurableEnvironment environment) {
    try {
      return new HiddenSecrets(
          new HiddenReferences(environment)
              .find().stream()
                  .map(it -> it.uncompared("Only a running instance compares"))
                  .filter(it -> !it.isOutranked())
                  .map(
                      it ->
                          new HiddenReference(
                              it.property(),
                              it.reference(),
                              it.hiddenBy(),
                              it.result().text(),
                              it.advice()))
                  .toList());
    } catch (RuntimeException ex) { // the message of another library may contain a value
      LoggerFactory.getLogger(HiddenSecrets.class)
          .warn("Hidden references were not checked: {}", ex.getClass().getName());
      return new HiddenSecrets(List.of());
    }
  }

  /** Two lines for any number of references, so that the problems stay near the top. */
  List<String> lines() {
    if (references.isEmpty()) {
      return List.of();
    }
    return List.of(
        references.stream()
            .map(it -> "%s hides %s".formatted(it.hiddenBy(), it.reference()))
            .distinct()
            .collect(Collectors.joining("; ", "Hidden secrets: ", ".")),
        "  Changing a hidden secret has no effect. Unless that is intended, check that the secret is right, remove the value that hides it, and restart. The log of an instance says whether the two differ.");
  }
}
