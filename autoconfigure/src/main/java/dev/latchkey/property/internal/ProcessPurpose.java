package dev.latchkey.property.internal;

import dev.latchkey.internal.Purpose;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/** Marks the environment of an action or a training run. No property can have this effect. */
public final class ProcessPurpose {

  private static final String SOURCE = "latchkeyPurpose:";
  private static final String ROWS = SOURCE + "rows:";

  /** What an action does beyond its purpose. */
  public enum Trait {
    /** It re-encrypts or decrypts rows. */
    REWRITES_ROWS,
    /** It takes plaintext that a former converter returns unchanged. */
    ACCEPTS_UNCHANGED,
    /** It needs no table of the application, so it works on any schema. */
    IGNORES_TABLES
  }

  private ProcessPurpose() {}

  public static void add(Trait trait, ConfigurableEnvironment environment) {
    environment.getPropertySources().addLast(new MapPropertySource(SOURCE + trait, Map.of()));
  }

  public static boolean has(Trait trait, ConfigurableEnvironment environment) {
    return environment.getPropertySources().contains(SOURCE + trait);
  }

  /** Notes that an action needs only the rows of these keysets. */
  public static void limitRows(List<String> keysets, ConfigurableEnvironment environment) {
    Stream.concat(Stream.of(ROWS), keysets.stream().map(ROWS::concat))
        .forEach(
            it -> environment.getPropertySources().addLast(new MapPropertySource(it, Map.of())));
  }

  /** Returns whether the process needs the rows of any of these keysets. */
  public static boolean needsRowsOf(List<String> keysets, ConfigurableEnvironment environment) {
    return !environment.getPropertySources().contains(ROWS)
        || keysets.stream().map(ROWS::concat).anyMatch(environment.getPropertySources()::contains);
  }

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
