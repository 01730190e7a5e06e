package dev.latchkey.test.internal;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;

/** Adds properties with the lowest precedence, as those of the file that all profiles share. */
public final class Inherited {

  /** A reference to a secret that no store has. */
  public static final String ABSENT = "${vault@secret/developers#absent}";

  private Inherited() {}

  /** Returns an initializer that adds properties of the form {@code name=value}. */
  public static ApplicationContextInitializer<ConfigurableApplicationContext> properties(
      String... properties) {
    Map<String, Object> values =
        Stream.of(properties)
            .map(each -> each.split("=", 2))
            .collect(Collectors.toMap(each -> each[0], each -> each[1]));
    return context ->
        context
            .getEnvironment()
            .getPropertySources()
            .addLast(new MapPropertySource("shared", values));
  }
}
