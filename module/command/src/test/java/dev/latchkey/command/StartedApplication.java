package dev.latchkey.command;

import dev.latchkey.LatchkeyException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;

/** Starts a project with the application's own loader. */
final class StartedApplication {

  private StartedApplication() {}

  /** Returns the properties as beans bind them; empty if Latchkey fails startup. */
  static Optional<Map<String, String>> read(
      TestProject project, String profile, List<String> names) {
    try (ConfigurableApplicationContext context =
        new SpringApplicationBuilder(Object.class)
            .web(WebApplicationType.NONE)
            .bannerMode(Banner.Mode.OFF)
            .logStartupInfo(false)
            .run(
                "--spring.config.location=" + project.resource("").toUri(),
                "--spring.profiles.active=" + profile)) {
      Map<String, String> values = new TreeMap<>();
      Binder binder = Binder.get(context.getEnvironment());
      names.forEach(name -> binder.bind(name, String.class).ifBound(it -> values.put(name, it)));
      return Optional.of(values);
    } catch (LatchkeyException ex) {
      return Optional.empty();
    }
  }
}
