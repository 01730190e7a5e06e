package dev.latchkey.env.internal.raw;

import static dev.latchkey.env.internal.raw.Spellings.plain;

import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.Placeholders;
import dev.latchkey.secret.SecretReference;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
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
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Decides which logins the rotating secrets replace. Only Spring Boot's own properties can be
 * replaced, and they are known by their exact names. A password is <em>inherited</em> if its
 * property source has a lower precedence than the one that names the client's secret. A client is
 * known by the prefix of its properties, such as {@code latchkey.redis}.
 *
 * <p>The client does not get a replaced property, and {@link ReferenceUses} leaves out its
 * references. The property stays in the environment, so a placeholder that names it still gets its
 * value. This class looks up no secret, and asks no bean, because the command has none.
 */
public final class ReplacedLogins {

  private static final String POOL = "latchkey.datasource";
  private static final String POOLS = "latchkey.datasources";
  private static final String REGISTRATIONS = "latchkey.oauth2.clients";

  private static final Pattern URL_OF_OWN_POOL =
      Pattern.compile(
          "(?!spring\\.(?:datasource|datasource\\.hikari|flyway|liquibase)\\.[^.]+$)(.+)\\.(?:url|jdbc-?[uU]rl)");

  private final PropertySnapshot snapshot;

  /** The clients whose secret is set, also to an empty value. All keys are plain names. */
  private final Map<String, String> clients = new LinkedHashMap<>();

  /** The client of each replaced property. */
  private final Map<String, String> replaced = new HashMap<>();

  private final Set<String> inherited = new HashSet<>();
  private final Map<String, String> usernames = new HashMap<>();
  private final Map<String, String> contradictions = new HashMap<>();

  /** The names of the usernames and passwords of all clients with a secret. */
  private final Set<String> logins = new HashSet<>();

  private final Supplier<Set<ConfigurationPropertyName>> unused =
      SingletonSupplier.of(this::findUnused);
  private final Supplier<Set<String>> withoutEffect = SingletonSupplier.of(this::findWithoutEffect);

  ReplacedLogins(PropertySnapshot snapshot) {
    this.snapshot = snapshot;
    if (snapshot.select(ReplacedLogins::namesASecret).isEmpty()
        || !snapshot.properties().isEnabled()) {
      return;
    }
    snapshot
        .atOrBelow("latchkey")
        .map(each -> each.name())
        .filter(name -> name.getLastElement(Form.UNIFORM).equals("secret"))
        .map(name -> name.getParent().toString())
        .forEach(client -> clients.putIfAbsent(plain(client), client));
    add(primaryPool(), "spring.datasource.password", "spring.datasource.hikari.password");
    add(client("latchkey.mail.senders.mail-sender", "latchkey.mail"), "spring.mail.password");
    add(client("latchkey.r2dbc"), "spring.r2dbc.password", "spring.r2dbc.properties.password");
    add(client("latchkey.mongodb"), "spring.mongodb.password");
    add(client("latchkey.redis"), "spring.data.redis.password");
    add(client("latchkey.rabbitmq"), "spring.rabbitmq.password");
    for (String kind : List.of("", ".producer", ".consumer", ".admin")) {
      add(client("latchkey.kafka"), "spring.kafka" + kind + ".properties.sasl.jaas.config");
    }
    for (String each : clientsBelow(REGISTRATIONS)) {
      String id = each.substring(REGISTRATIONS.length());
      add(Optional.of(each), "spring.security.oauth2.client.registration" + id + ".client-secret");
    }
    for (String tool : List.of("spring.flyway", "spring.liquibase")) {
      addMigration(tool, "spring.datasource");
      addMigration(tool, "spring.r2dbc");
    }
  }

  /** Finds the logins in the current property sources. */
  public static ReplacedLogins in(Environment environment) {
    return in(new RawProperties((ConfigurableEnvironment) environment));
  }

  /** Returns the same logins for as long as the sources and their names stay the same. */
  public static ReplacedLogins in(RawProperties properties) {
    return properties.snapshot().logins();
  }

  /** Returns whether a rotating secret replaces a property. */
  public boolean contain(String property) {
    return clientOf(property).isPresent();
  }

  /** Returns the client whose secret replaces a property. */
  public Optional<String> clientOf(String property) {
    return Optional.ofNullable(replaced.get(plain(property)));
  }

  /** Returns whether a username or a password is inherited, whether or not it is replaced. */
  public boolean isInherited(String property) {
    return inherited.contains(plain(property));
  }

  /** Returns the replaced property that has the username for a secret without one. */
  public Optional<String> usernameOf(String client) {
    return Optional.ofNullable(usernames.get(plain(client)));
  }

  /** Returns the name and the origin of a client's password that is not inherited. */
  public Optional<String> contradictionOf(String client) {
    return Optional.ofNullable(contradictions.get(plain(client)));
  }

  /** Returns the client for the pool of {@code spring.datasource}, if it has a secret. */
  public Optional<String> primaryPool() {
    return client(POOLS + ".data-source", POOL);
  }

  /** Returns the reference to a client's password: the whole secret, if its field is empty. */
  public Optional<SecretReference> passwordIn(String client) {
    return pathOf(client)
        .map(path -> SecretReference.parsePath(path).at(field(client, "password")));
  }

  /** Returns the reference to a client's username, unless the client says that it has none. */
  public Optional<SecretReference> usernameIn(String client) {
    return pathOf(client)
        .filter(_ -> takesUsername(client))
        .map(path -> SecretReference.parsePath(path).at(field(client, "username")));
  }

  /**
   * Returns the fields that clients need in a secret. Policies leave out an inherited username that
   * is replaced, so the secret has to supply one.
   */
  public List<SecretReference> requiredIn(SecretReference secret) {
    return clients.values().stream()
        .filter(client -> pathOf(client).filter(secret.toString()::equals).isPresent())
        .flatMap(it -> Stream.of(passwordIn(it), usernameOf(it).flatMap(_ -> usernameIn(it))))
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  /**
   * Returns the references in the replaced login of {@code spring.datasource} if that may belong to
   * a pool without a secret. Only the beans show which pool is primary, so policies include these.
   */
  public List<SecretReference> referencesInDoubt() {
    RawProperties properties = snapshot.properties();
    return !replaced.containsValue(POOL) || poolsWithoutPassword() <= clientsBelow(POOLS).size()
        ? List.of()
        : logins.stream()
            .filter(name -> clientOf(name).equals(Optional.of(POOL)))
            .flatMap(name -> properties.references(text(name)).stream())
            .flatMap(each -> RawProperties.asReference(properties.resolve(each)).stream())
            .toList();
  }

  private int poolsWithoutPassword() {
    Set<String> pools = new HashSet<>();
    PropertyLayers layers = snapshot.layers();
    layers.forEachConfigured(
        (name, text) -> {
          Matcher url = URL_OF_OWN_POOL.matcher(name);
          if (url.matches()
              && snapshot.properties().resolveWithoutLookups(text).startsWith("jdbc:")
              && text(url.group(1) + ".password").isEmpty()) {
            pools.add(plain(url.group(1)));
          }
        });
    return pools.size();
  }

  /** Returns whether a property supplies replaced logins, and no other property. */
  boolean isUnused(String property) {
    return !replaced.isEmpty() && unused.get().contains(adapt(property));
  }

  /** Returns whether a property or a variable supplies only the logins of clients with a secret. */
  boolean mayBeEmpty(String name) {
    return !logins.isEmpty() && withoutEffect.get().contains(Spellings.bare(name));
  }

  private static boolean namesASecret(String name) {
    return StringUtils.startsWithIgnoreCase(name, "latchkey")
        && StringUtils.endsWithIgnoreCase(name, "secret");
  }

  /** Returns the first client that is set, unless its secret is turned off. */
  private Optional<String> client(String... prefixes) {
    return Stream.of(prefixes)
        .flatMap(prefix -> Stream.ofNullable(clients.get(plain(prefix))))
        .findFirst()
        .filter(client -> secretOf(client).isPresent());
  }

  private List<String> clientsBelow(String prefix) {
    return clients.values().stream()
        .filter(client -> plain(client).startsWith(plain(prefix)) && secretOf(client).isPresent())
        .toList();
  }

  private Optional<String> secretOf(String client) {
    return resolved(client + ".secret")
        .map(String::strip)
        .filter(name -> !name.isEmpty() && !name.equals("false"));
  }

  private Optional<String> pathOf(String client) {
    return secretOf(client)
        .flatMap(name -> resolved("latchkey.secrets.%s.reference".formatted(name)))
        .map(String::strip);
  }

  private String field(String client, String name) {
    String field = resolved("%s.%s-field".formatted(client, name)).orElse(name);
    return field.isBlank() ? "" : field;
  }

  /** An empty name of a field says that the secret has no username. */
  private boolean takesUsername(String client) {
    return !field(client, "username").isEmpty() && !field(client, "password").isEmpty();
  }

  private void add(Optional<String> client, String... passwords) {
    if (client.isEmpty()) {
      return;
    }
    boolean inherits = false;
    for (String password : passwords) {
      inherits |= addPassword(client.get(), password);
    }
    for (String password : passwords) {
      if (password.endsWith(".password")) {
        addUsername(client.get(), password.replace(".password", ".username"), inherits);
      }
    }
  }

  /** Returns whether the secret replaces an inherited value. */
  private boolean addPassword(String client, String property) {
    RawValue value = note(client, property).orElse(null);
    if (value == null) {
      return false;
    }
    if (value.text().isBlank()) {
      replaced.put(plain(property), client);
    } else if (!isInherited(property)) {
      contradictions.putIfAbsent(
          plain(client), EffectiveProperty.withOrigin(value.name(), value.origin()));
    } else if (!isNeededByStreams(property)) {
      replaced.put(plain(property), client);
      return true;
    }
    return false;
  }

  /** Any other username is bound: it needs no lookup, and is the default for the secret's field. */
  private void addUsername(String client, String property, boolean inheritsPassword) {
    Optional<RawValue> value = note(client, property);
    if (inheritsPassword
        && isInherited(property)
        && value.filter(it -> snapshot.properties().mayLeadToSecret(it.text())).isPresent()
        && takesUsername(client)) {
      replaced.put(plain(property), client);
      usernames.putIfAbsent(plain(client), property);
    }
  }

  /** Notes a username or a password, and returns its value in the spelling that takes effect. */
  private Optional<RawValue> note(String client, String property) {
    PropertyLayers layers = snapshot.layers();
    List<String> spellings =
        Stream.concat(Stream.of(property), snapshot.at(property).map(it -> it.name().toString()))
            .toList();
    logins.addAll(spellings);
    Optional<RawValue> value =
        spellings.stream()
            .flatMap(name -> layers.property(name).stream())
            .reduce((first, other) -> layers.outranks(other, first) ? other : first);
    if (value.isPresent()
        && namingSecret(client).anyMatch(it -> layers.outranks(it, value.get()))) {
      inherited.add(plain(property));
    }
    return value;
  }

  /** In {@code ${DB_SECRET:}}, the variable names the secret. */
  private Stream<RawValue> namingSecret(String client) {
    PropertyLayers layers = snapshot.layers();
    return Stream.concat(
        layers.property(client + ".secret").stream(),
        Placeholders.namesIn(text(client + ".secret"))
            .flatMap(name -> layers.placeholder(name).stream()));
  }

  /** RabbitMQ Streams take no secret, and fall back to the password of the connection factory. */
  private boolean isNeededByStreams(String property) {
    return property.equals("spring.rabbitmq.password")
        && snapshot.layers().property("spring.rabbitmq.stream.password").isEmpty()
        && snapshot.atOrBelow("spring.rabbitmq.stream").findAny().isPresent();
  }

  /**
   * A migration tool whose properties only point to the login of a pool means that login. Without
   * those properties, it uses the JDBC pool, or gets the secret of R2DBC for its own URL.
   */
  private void addMigration(String tool, String pool) {
    String client = replaced.get(plain(pool + ".password"));
    boolean isJdbc = pool.equals("spring.datasource");
    if (client != null
        && text(tool + ".password").equals(placeholder(pool + ".password"))
        && repeats(tool + ".user", pool + ".username")
        && (!isJdbc || repeats(tool + ".url", pool + ".url"))) {
      replaced.put(plain(tool + ".password"), client);
      replaced.put(plain(tool + ".user"), client);
      if (isJdbc) {
        replaced.put(plain(tool + ".url"), client);
      }
    }
  }

  private boolean repeats(String property, String original) {
    return List.of("", placeholder(original), text(original)).contains(text(property));
  }

  private static String placeholder(String property) {
    return "${" + property + "}";
  }

  private String text(String property) {
    return snapshot.layers().property(property).map(RawValue::text).orElse("").strip();
  }

  private Optional<String> resolved(String property) {
    return snapshot
        .layers()
        .property(property)
        .map(value -> snapshot.properties().resolveWithoutLookups(value.text()));
  }

  /**
   * A name such as {@code DB_PASSWORD} exists only for placeholders, so it is as unused as they
   * are. A bean may bind any other property.
   */
  private Set<ConfigurationPropertyName> findUnused() {
    return onlyUsedBy(snapshot.names().filter(this::contain), name -> name.matches("[A-Z0-9_]+"));
  }

  /**
   * A secret may lack the username, but a server rejects an empty one. Only Redis would log in its
   * default user.
   */
  private Set<String> findWithoutEffect() {
    Stream<String> names = logins.stream().filter(it -> !it.equals("spring.data.redis.username"));
    return onlyUsedBy(names, _ -> true).stream()
        .map(name -> Spellings.bare(name.toString()))
        .collect(Collectors.toSet());
  }

  /** Returns some properties and what they refer to, without what any other property refers to. */
  private Set<ConfigurationPropertyName> onlyUsedBy(
      Stream<String> properties, Predicate<String> follows) {
    Set<ConfigurationPropertyName> found = reachedFrom(properties, follows);
    found.removeAll(
        reachedFrom(snapshot.names().filter(it -> !found.contains(adapt(it))), _ -> true));
    return found;
  }

  /** Returns properties together with those that their placeholders name, also indirectly. */
  private Set<ConfigurationPropertyName> reachedFrom(
      Stream<String> properties, Predicate<String> follows) {
    Set<ConfigurationPropertyName> reached = new HashSet<>();
    List<String> next = properties.toList();
    while (!next.isEmpty()) {
      next =
          next.stream()
              .filter(name -> reached.add(adapt(name)))
              .flatMap(name -> Placeholders.namesIn(text(name)))
              .filter(follows.and(name -> !name.contains("@")))
              .toList();
    }
    return reached;
  }

  private static ConfigurationPropertyName adapt(String name) {
    return ConfigurationPropertyName.adapt(name, '.');
  }
}
