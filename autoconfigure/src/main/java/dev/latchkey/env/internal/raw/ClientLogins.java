package dev.latchkey.env.internal.raw;

import static dev.latchkey.env.internal.raw.PropertyLayers.uniform;

import dev.latchkey.env.internal.imports.ImportedPropertySource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.StringUtils;

/**
 * Pairs the properties of logins with the clients that have a rotating secret. It judges by
 * properties alone, because the command has no beans to ask. A client is known by the prefix of its
 * properties, such as {@code latchkey.redis}.
 */
public final class ClientLogins {

  private static final String POOL = "latchkey.datasource";
  private static final String POOLS = "latchkey.datasources.";
  private static final String SENDERS = "latchkey.mail.senders.";

  /**
   * The clients for the uniform names of Spring Boot's login properties. The name of the bean comes
   * first, because it takes precedence.
   */
  private static final Map<Pattern, List<String>> OF_SPRING_BOOT =
      Map.of(
          Pattern.compile("springdatasource(?:hikari)?(?:password|username)"),
          List.of(POOLS + "datasource", POOL),
          Pattern.compile("springmail(?:password|username)"),
          List.of(SENDERS + "mailsender", "latchkey.mail"),
          Pattern.compile(
              "spring(?:data)?(r2dbc|redis|rabbitmq|mongodb)(?:properties)?(?:password|username)"),
          List.of("latchkey.$1"),
          Pattern.compile("springkafka(?:producer|consumer|admin)?propertiessasljaasconfig"),
          List.of("latchkey.kafka"),
          Pattern.compile("springsecurityoauth2clientregistration([a-z0-9]+)clientsecret"),
          List.of("latchkey.oauth2.clients.$1"));

  private final PropertyLayers layers;
  private final RawProperties properties;

  /** The clients whose property is set, also to an empty value. */
  private final List<String> clients;

  ClientLogins(PropertyLayers layers, RawProperties properties) {
    this.layers = layers;
    this.properties = properties;
    this.clients =
        layers.names().stream()
            .filter(ClientLogins::namesASecret)
            .map(name -> name.replaceFirst("\\.secret$", "").replaceAll("\\[(.*)]", ".$1"))
            .toList();
  }

  /** Returns the client for the pool of {@code spring.datasource}, if it has a secret. */
  public static Optional<String> primaryPool(Environment environment) {
    RawProperties properties = new RawProperties((ConfigurableEnvironment) environment);
    return new ClientLogins(PropertyLayers.of(properties), properties)
        .ofSpringBoot("spring.datasource.password");
  }

  /** Returns false for most applications, and parses no name for that. */
  static boolean mayBeIn(RawProperties properties) {
    for (PropertySource<?> source : properties) {
      if (source instanceof MapPropertySource map
          ? Stream.of(map.getPropertyNames()).anyMatch(ClientLogins::namesASecret)
          : !(source instanceof ImportedPropertySource)
              && PropertyLayers.namesIn(source).anyMatch(ClientLogins::namesASecret)) {
        return true;
      }
    }
    return false;
  }

  private static boolean namesASecret(String name) {
    return StringUtils.startsWithIgnoreCase(name, "latchkey")
        && StringUtils.endsWithIgnoreCase(name, "secret");
  }

  /** Returns the client with a secret that one of Spring Boot's own properties configures. */
  Optional<String> ofSpringBoot(String property) {
    String name = uniform(property);
    for (Map.Entry<Pattern, List<String>> each : OF_SPRING_BOOT.entrySet()) {
      Matcher login = each.getKey().matcher(name);
      if (login.matches()) {
        return each.getValue().stream()
            .flatMap(client -> find(login.replaceFirst(client)).stream())
            .findFirst()
            .filter(this::hasSecret);
      }
    }
    return Optional.empty();
  }

  /** Returns the number of pools that have a secret by the name of their bean. */
  long namedPools() {
    return clients.stream().filter(each -> each.startsWith(POOLS) && hasSecret(each)).count();
  }

  private Optional<String> find(String client) {
    return clients.stream().filter(each -> uniform(each).equals(uniform(client))).findFirst();
  }

  private boolean hasSecret(String client) {
    return layers
        .property(client + ".secret")
        .map(secret -> properties.resolveWithoutLookups(secret.text()))
        .filter(name -> StringUtils.hasText(name) && !name.equals("false"))
        .isPresent();
  }
}
