package dev.latchkey.env.internal.raw;

import static dev.latchkey.env.internal.raw.PropertyLayers.uniform;

import java.util.List;
import java.util.Set;
import org.springframework.core.env.ConfigurableEnvironment;

/** The properties of logins that have no effect next to a rotating secret. */
final class UnusedLogins {

  private final PropertyLayers layers;
  private final ClientLogins clients;

  UnusedLogins(ConfigurableEnvironment environment, PropertyLayers layers) {
    this.layers = layers;
    this.clients = new ClientLogins(layers, new RawProperties(environment));
  }

  /** Returns whether a property or a placeholder supplies such logins, and nothing else. */
  boolean contain(String name) {
    List<String> users =
        layers.property(name).map(layers::mentioning).orElse(Set.of()).stream()
            .filter(each -> !uniform(each).equals(uniform(name)))
            .toList();
    return users.isEmpty() ? isReplaced(name) : users.stream().allMatch(this::isReplaced);
  }

  /**
   * A secret may lack the username, but a server rejects an empty one. Only Redis would log in its
   * default user.
   */
  private boolean isReplaced(String property) {
    return !uniform(property).endsWith("redisusername")
        && clients.ofSpringBoot(property).isPresent();
  }
}
