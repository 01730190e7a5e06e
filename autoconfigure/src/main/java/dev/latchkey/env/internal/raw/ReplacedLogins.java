package dev.latchkey.env.internal.raw;

import static dev.latchkey.env.internal.raw.PropertyLayers.uniform;

import dev.latchkey.env.internal.text.Placeholders;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.secret.SecretReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/**
 * The properties of logins that rotating secrets replace. A password is <em>inherited</em> if its
 * property source has a lower precedence than the one that names the client's secret.
 *
 * <p>The binder skips a replaced property, and {@link ReferenceUses} leaves out its references. The
 * property stays in the environment, so a placeholder that names it still gets its value. Finding
 * the properties looks up no secret.
 */
public final class ReplacedLogins {

  private static final Pattern URL_OF_OWN_POOL =
      Pattern.compile(
          "(?!spring\\.(?:datasource|datasource\\.hikari|flyway|liquibase)\\.[^.]+$)(.+)\\.(?:url|jdbc-?[uU]rl)");

  /** The client of each replaced property. The keys of all maps are in uniform form. */
  private final Map<String, String> replaced = new HashMap<>();

  private final Set<String> inherited = new HashSet<>();
  private final Map<String, String> usernames = new HashMap<>();
  private final Map<String, String> contradictions = new HashMap<>();

  private Supplier<Set<ConfigurationPropertyName>> unused = Set::of;

  private ReplacedLogins() {}

  /** Finds the logins in the current property sources. */
  public static ReplacedLogins in(Environment environment) {
    return in(new RawProperties((ConfigurableEnvironment) environment));
  }

  public static ReplacedLogins in(RawProperties properties) {
    ReplacedLogins logins = new ReplacedLogins();
    if (ClientLogins.mayBeIn(properties) && properties.isEnabled()) {
      PropertyLayers layers = PropertyLayers.of(properties);
      logins.findLogins(layers, properties);
      logins.findMigrations(layers, "spring.datasource");
      logins.findMigrations(layers, "spring.r2dbc");
      logins.unused = SingletonSupplier.of(() -> logins.findUnused(layers));
    }
    return logins;
  }

  /** Returns whether a rotating secret replaces a property. */
  public boolean contain(String property) {
    return !replaced.isEmpty() && replaced.containsKey(uniform(property));
  }

  /** Returns the client whose secret replaces a property, such as {@code latchkey.redis}. */
  public Optional<String> clientOf(String property) {
    return Optional.ofNullable(replaced.get(uniform(property)));
  }

  /**
   * Returns the references in the replaced login of {@code spring.datasource} if that may belong to
   * a pool without a secret: there are more other pools without a password than pools with a secret
   * of their own. Only the beans show which pool is primary, so policies include these references.
   */
  public List<SecretReference> referencesInDoubt(RawProperties properties) {
    if (!replaced.containsValue("latchkey.datasource")) {
      return List.of();
    }
    PropertyLayers layers = PropertyLayers.of(properties);
    Set<String> pools = new HashSet<>();
    layers.forEachConfigured(
        (name, text) -> {
          Matcher url = URL_OF_OWN_POOL.matcher(name);
          if (url.matches()
              && properties.resolveWithoutLookups(text).startsWith("jdbc:")
              && text(layers, url.group(1) + ".password").isEmpty()) {
            pools.add(uniform(url.group(1)));
          }
        });
    return layers.names().stream()
        .filter(name -> "latchkey.datasource".equals(replaced.get(uniform(name))))
        .filter(_ -> pools.size() > new ClientLogins(layers, properties).namedPools())
        .flatMap(name -> properties.references(text(layers, name)).stream())
        .flatMap(each -> RawProperties.asReference(properties.resolve(each)).stream())
        .toList();
  }

  /** Returns whether a username or a password is inherited, whether or not it is replaced. */
  public boolean isInherited(String property) {
    return inherited.contains(uniform(property));
  }

  /** Returns the value of a property as it is bound, which is empty if it is replaced. */
  public static Optional<String> valueOf(String property, Environment environment) {
    return in(environment).contain(property)
        ? Optional.empty()
        : Optional.ofNullable(environment.getProperty(property));
  }

  /**
   * Returns the replaced property that has the username for a secret without one.
   *
   * @param client the prefix of the client's properties, such as {@code latchkey.redis}
   */
  public Optional<String> usernameOf(String client) {
    return Optional.ofNullable(usernames.get(uniform(client)));
  }

  /** Returns the name and the origin of a client's password that is not inherited. */
  public Optional<String> contradictionOf(String client) {
    return Optional.ofNullable(contradictions.get(uniform(client)));
  }

  /** Returns whether a property supplies replaced logins, and no other property. */
  boolean isUnused(String property) {
    return !replaced.isEmpty()
        && unused.get().contains(ConfigurationPropertyName.adapt(property, '.'));
  }

  private void findLogins(PropertyLayers layers, RawProperties properties) {
    ClientLogins clients = new ClientLogins(layers, properties);
    Set<String> inheriting = new HashSet<>();
    for (Login each : logins(layers, clients, "password", "clientsecret", "jaasconfig")) {
      if (each.value().text().isBlank()) {
        replaced.put(uniform(each.property()), each.client());
      } else if (!isInherited(each.property())) {
        contradictions.putIfAbsent(
            uniform(each.client()),
            EffectiveProperty.withOrigin(each.property(), each.value().origin()));
      } else if (!isNeededByStreams(each.property(), layers)) {
        replaced.put(uniform(each.property()), each.client());
        inheriting.add(each.client());
      }
    }
    // Any other username is bound: it needs no lookup, and is the default for the secret's field.
    for (Login each : logins(layers, clients, "username")) {
      if (inheriting.contains(each.client())
          && isInherited(each.property())
          && properties.mayLeadToSecret(each.value().text())
          && each.mayBeInSecret(layers)) {
        replaced.put(uniform(each.property()), each.client());
        usernames.putIfAbsent(uniform(each.client()), each.property());
      }
    }
  }

  private List<Login> logins(PropertyLayers layers, ClientLogins clients, String... ends) {
    List<Login> logins =
        layers.names().stream()
            .filter(name -> Stream.of(ends).anyMatch(uniform(name)::endsWith))
            .flatMap(
                name ->
                    clients
                        .ofSpringBoot(name)
                        .flatMap(
                            client -> layers.property(name).map(it -> new Login(name, it, client)))
                        .stream())
            .toList();
    logins.stream()
        .filter(each -> each.isInherited(layers))
        .forEach(each -> inherited.add(uniform(each.property())));
    return logins;
  }

  /** RabbitMQ Streams take no secret, and fall back to the password of the connection factory. */
  private static boolean isNeededByStreams(String property, PropertyLayers layers) {
    return property.equals("spring.rabbitmq.password")
        && layers.property("spring.rabbitmq.stream.password").isEmpty()
        && layers.names().stream().anyMatch(name -> name.startsWith("spring.rabbitmq.stream."));
  }

  /**
   * A migration tool whose properties only point to the login of a pool means that login. Without
   * those properties, it uses the JDBC pool, or gets the secret of R2DBC for its own URL.
   */
  private void findMigrations(PropertyLayers layers, String pool) {
    for (String tool : List.of("spring.flyway", "spring.liquibase")) {
      boolean isJdbc = pool.equals("spring.datasource");
      String client = replaced.get(uniform(pool + ".password"));
      if (client != null
          && text(layers, tool + ".password").equals(placeholder(pool + ".password"))
          && repeats(layers, tool + ".user", pool + ".username")
          && (!isJdbc || repeats(layers, tool + ".url", pool + ".url"))) {
        replaced.put(uniform(tool + ".password"), client);
        replaced.put(uniform(tool + ".user"), client);
        if (isJdbc) {
          replaced.put(uniform(tool + ".url"), client);
        }
      }
    }
  }

  private static boolean repeats(PropertyLayers layers, String property, String original) {
    return List.of("", placeholder(original), text(layers, original))
        .contains(text(layers, property));
  }

  private static String text(PropertyLayers layers, String property) {
    return layers.property(property).map(RawValue::text).orElse("").strip();
  }

  private static String placeholder(String property) {
    return "${" + property + "}";
  }

  /**
   * A name such as {@code DB_PASSWORD} exists only for placeholders, so it is as unused as they
   * are. A bean may bind any other property.
   */
  private Set<ConfigurationPropertyName> findUnused(PropertyLayers layers) {
    Set<String> logins = layers.names().stream().filter(this::contain).collect(Collectors.toSet());
    Set<ConfigurationPropertyName> candidates =
        reachedFrom(logins, name -> name.matches("[A-Z0-9_]+"), layers);
    Set<String> others = new HashSet<>(layers.names());
    others.removeIf(name -> candidates.contains(ConfigurationPropertyName.adapt(name, '.')));
    candidates.removeAll(reachedFrom(others, name -> true, layers));
    return candidates;
  }

  /** Returns properties together with those that their placeholders name, also indirectly. */
  private static Set<ConfigurationPropertyName> reachedFrom(
      Set<String> properties, Predicate<String> follows, PropertyLayers layers) {
    Set<ConfigurationPropertyName> reached = new HashSet<>();
    Set<String> next = properties;
    while (!next.isEmpty()) {
      next =
          next.stream()
              .filter(name -> reached.add(ConfigurationPropertyName.adapt(name, '.')))
              .flatMap(name -> Placeholders.namesIn(text(layers, name)))
              .filter(follows.and(name -> !name.contains("@")))
              .collect(Collectors.toSet());
    }
    return reached;
  }

  private record Login(String property, RawValue value, String client) {

    /** In {@code ${DB_SECRET:}}, the variable names the secret. */
    boolean isInherited(PropertyLayers layers) {
      RawValue secret = layers.property(client + ".secret").orElseThrow();
      return Stream.concat(
              Stream.of(secret),
              Placeholders.namesIn(secret.text())
                  .flatMap(name -> layers.placeholder(name).stream()))
          .anyMatch(each -> layers.outranks(each, value));
    }

    /** An empty name of a field says that the secret has no username. */
    boolean mayBeInSecret(PropertyLayers layers) {
      return Stream.of(".username-field", ".password-field")
          .flatMap(field -> layers.property(client + field).stream())
          .noneMatch(field -> field.text().isBlank());
    }
  }
}
