package dev.latchkey.autoconfigure.internal;

import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/** Passes the overrides of one prefix to the rotating secrets of an application in memory. */
record RotatingOverrides(String prefix, ConfigurableEnvironment environment) {

  /** Whether the prefix has rotating secrets, and none of them needs its source. */
  boolean areComplete() {
    List<SecretReference> rotating =
        ConfiguredReferences.in(environment).followed().stream()
            .filter(path -> path.prefix().equals(prefix))
            .toList();
    return !rotating.isEmpty()
        && new RawProperties(environment).overriddenPaths(prefix).containsAll(rotating);
  }

  /** Adds the overridden fields to a source in memory, and returns that source. */
  SecretSource writeTo(SecretSource memory) {
    RawProperties properties = new RawProperties(environment);
    for (SecretReference path : properties.overriddenPaths(prefix)) {
      Optional<SecretValue> held = memory.read(path.path(), null);
      Map<String, @Nullable Object> fields = new LinkedHashMap<>();
      held.ifPresent(value -> fields.putAll(value.values()));
      properties
          .overrides(path)
          .forEach((field, text) -> fields.put(field, properties.resolve(text)));
      if (held.isEmpty() || !held.get().values().equals(fields)) {
        memory.write(path.path(), fields, held.map(SecretValue::version).orElse(0L));
      }
    }
    return memory;
  }
}
