package dev.latchkey.property.internal;

import dev.latchkey.internal.Purpose;
import java.util.Map;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Marks the environment of a process that performs an action. No property can have this effect. */
public final class ProcessPurpose {

  private static final String SOURCE = "latchkeyPurpose:";

  private ProcessPurpose() {}

  /** Adds an empty property source. Only its name counts, since libraries wrap property sources. */
  public static void set(Purpose purpose, ConfigurableEnvironment environment) {
    environment.getPropertySources().addLast(new MapPropertySource(SOURCE + purpose, Map.of()));
  }

  /** What the process with this environment was started for. */
  public static Purpose in(ConfigurableEnvironment environment) {
    for (Purpose each : Purpose.values()) {
      if (environment.getPropertySources().contains(SOURCE + each)) {
        return each;
      }
    }
    return Purpose.SERVICE;
  }
}
