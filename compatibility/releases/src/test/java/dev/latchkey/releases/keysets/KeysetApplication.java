package dev.latchkey.releases.keysets;

import dev.latchkey.actuate.RotationEndpoint;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An application with a keyset of each kind. */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration(
    excludeName = {
      "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration",
      "org.springframework.boot.data.jpa.autoconfigure.DataJpaRepositoriesAutoConfiguration",
      "org.springframework.boot.data.jdbc.autoconfigure.DataJdbcRepositoriesAutoConfiguration"
    })
@Import(Primitives.class)
public class KeysetApplication {

  public static ConfigurableApplicationContext start(String... arguments) {
    SpringApplication application = new SpringApplication(KeysetApplication.class);
    application.setAdditionalProfiles("keysets");
    return application.run(arguments);
  }

  /** What the endpoint shows of a keyset. */
  public static JsonNode status(ApplicationContext application, String keyset) {
    return JsonMapper.shared()
        .valueToTree(application.getBean(RotationEndpoint.class).named(keyset));
  }

  /** The meters with the keys of their tags, and the details of the health indicator. */
  public static Set<String> monitoring(ApplicationContext application) {
    Set<String> names = new TreeSet<>();
    application.getBean(MeterRegistry.class).getMeters().stream()
        .map(meter -> meter.getId())
        .filter(id -> id.getName().startsWith("latchkey."))
        .forEach(
            id ->
                id.getTags()
                    .forEach(tag -> names.add("meter " + id.getName() + " " + tag.getKey())));
    addPaths(
        "health",
        JsonMapper.shared()
            .valueToTree(application.getBean(HealthEndpoint.class).healthForPath("latchkey")),
        names);
    return names;
  }

  private static void addPaths(String path, JsonNode node, Set<String> paths) {
    paths.add(path);
    node.forEachEntry((name, value) -> addPaths(path + "." + name, value, paths));
  }
}
