package dev.latchkey.env.internal.follow;

import dev.latchkey.property.internal.EffectiveProperty;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;

/**
 * The properties that do not follow their secrets: those of Latchkey itself, and those of a client
 * that logs in with a rotating secret.
 *
 * @param clients the names of the beans and registrations that have a secret of their own
 */
public record FixedProperties(List<ConfigurationPropertyName> groups, Set<String> clients) {

  private static final ConfigurationPropertyName LATCHKEY =
      ConfigurationPropertyName.of("latchkey");

  private static final String REGISTRATIONS = "spring.security.oauth2.client.registration.";

  /** Finds the clients by their properties, such as {@code latchkey.redis.secret}. */
  public static FixedProperties in(Iterable<ConfigurationPropertySource> sources) {
    List<ConfigurationPropertyName> groups = new ArrayList<>(List.of(LATCHKEY));
    Set<String> clients = new HashSet<>();
    for (ConfigurationPropertyName name :
        EffectiveProperty.names(sources).filter(FixedProperties::isSecretOfClient).toList()) {
      String client = name.getParent().getLastElement(Form.UNIFORM);
      if (name.getNumberOfElements() == 3) {
        groups.add(name("spring." + client));
        groups.add(name("spring.data." + client));
      } else {
        groups.add(name(REGISTRATIONS + client));
        clients.add(client);
      }
    }
    return new FixedProperties(groups, clients);
  }

  private static boolean isSecretOfClient(ConfigurationPropertyName name) {
    return LATCHKEY.isAncestorOf(name) && name.getLastElement(Form.UNIFORM).equals("secret");
  }

  /** Whether a property, or a group of them, stays as it is. */
  public boolean contain(String property) {
    ConfigurationPropertyName name = name(property);
    return groups.stream().anyMatch(each -> each.equals(name) || each.isAncestorOf(name));
  }

  boolean isClient(String bean) {
    ConfigurationPropertyName name = name(bean);
    return name.getNumberOfElements() == 1 && clients.contains(name.getLastElement(Form.UNIFORM));
  }

  private static ConfigurationPropertyName name(String text) {
    return ConfigurationPropertyName.adapt(text, '.');
  }
}
