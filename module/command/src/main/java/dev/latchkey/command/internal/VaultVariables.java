package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The variables with which the user logs in to Vault's own command. They are meant for the server
 * in {@code VAULT_ADDR}, and a project can name any server. So the configuration of a project does
 * not see them, and only a connection to that same server gets them.
 */
final class VaultVariables {

  private static final String ADDRESS = "latchkey.vault.uri";
  private static final String TOKEN = "latchkey.vault.token";
  private static final String TOKEN_FILE = "latchkey.vault.token-file";
  private static final String NAMESPACE = "latchkey.vault.namespace";
  private static final String METHOD = "latchkey.vault.authentication";
  private static final String KEEPS_NAMESPACE = "command.keeps-namespace";
  private static final List<String> OF_CONNECTION = List.of("ssl", "retry");
  private static final String BUNDLE = "latchkey.vault.ssl.bundle";

  /** The prefixes of Vault's and OpenBao's variables. Each prefix has an address of its own. */
  private static final List<String> PREFIXES = List.of("VAULT_", "BAO_");

  private static final Pattern GUARDED =
      Pattern.compile("(?i)(?:VAULT|BAO)_(?:TOKEN|NAMESPACE|CACERT)");

  private final Map<String, String> all;
  private final Map<String, String> guarded = new TreeMap<>();
  private final TokenFiles files;

  VaultVariables(Map<String, String> variables) {
    this.all = variables;
    this.files = new TokenFiles(variables);
    variables.forEach(
        (name, value) -> {
          if (GUARDED.matcher(name).matches() && !value.isBlank()) {
            guarded.put(name.toUpperCase(Locale.ROOT), value.strip());
          }
        });
  }

  /** The variables that the configuration of a project sees. */
  Map<String, Object> others() {
    Map<String, Object> others = new HashMap<>(all);
    others.keySet().removeIf(GUARDED.asMatchPredicate());
    return others;
  }

  /**
   * The environment for a connection to the configured server, and for nothing else.
   *
   * @throws LatchkeyException if the configuration would send a variable or the token elsewhere
   */
  ConfigurableEnvironment forConnection(ConfigurableEnvironment environment) {
    String address = environment.getProperty(ADDRESS, "");
    if (address.isBlank()) {
      return environment;
    }
    refuseOtherUses(environment, address);
    Map<String, String> granted = granted(guarded, address);
    if (!namesLogin(environment) && name("TOKEN", granted).isEmpty()) {
      Optional<String> unused = name("TOKEN", guarded);
      if (unused.isPresent()) {
        throw forAnotherServer(unused.get() + " is not used", unused.get(), address);
      }
    }
    return with(granted, granted, environment, address);
  }

  /**
   * The configuration without the application's login, so that the user's token replaces it.
   *
   * @return empty if the application has no login, or the user has no token for its server
   */
  Optional<ConfigurableEnvironment> withoutLogin(ConfigurableEnvironment environment) {
    String address = environment.getProperty(ADDRESS, "");
    if (!namesLogin(environment) || name("TOKEN", granted(guarded, address)).isEmpty()) {
      return Optional.empty();
    }
    Map<String, Object> values = new HashMap<>(Map.of(METHOD, "token", TOKEN, "", TOKEN_FILE, ""));
    // only the application's own machine sets the variables of its credentials
    Environments.below("latchkey.vault", environment).stream()
        .filter(each -> each.getName().getNumberOfElements() > 3)
        .filter(each -> !OF_CONNECTION.contains(each.getName().getElement(2, Form.UNIFORM)))
        .filter(each -> Environments.text(each, environment).contains("${"))
        .forEach(each -> values.put(each.getName().toString(), ""));
    // secrets belong in the namespace in which the application looks for them
    values.put(KEEPS_NAMESPACE, "true");
    return Optional.of(Environments.overridden(environment, values));
  }

  /** The configured server, its namespace, and the variable that the token is taken from. */
  String describe(ConfigurableEnvironment environment) {
    String address = environment.getProperty(ADDRESS, "");
    Map<String, String> granted = granted(guarded, address);
    Optional<String> token = name("TOKEN", granted).filter(each -> !namesLogin(environment));
    granted.keySet().removeIf(each -> each.endsWith("TOKEN"));
    String namespace = Environments.text(NAMESPACE, with(granted, granted, environment, address));
    return "Vault at "
        + shown(address)
        + (namespace.isEmpty() ? "" : ", namespace " + namespace)
        + token.map(", with the token in "::concat).orElse("");
  }

  /** Whether a text contains a token of the user. */
  boolean isTokenIn(String text) {
    Stream<String> variables = PREFIXES.stream().map(it -> guarded.getOrDefault(it + "TOKEN", ""));
    // a short one is that of a development server, such as "root", and occurs by chance
    return Stream.concat(variables, files.tokens())
        .anyMatch(each -> each.length() >= 16 && text.contains(each));
  }

  /** Resolves the properties of a connection with marks instead of what they must not contain. */
  private void refuseOtherUses(ConfigurableEnvironment environment, String address) {
    Map<String, String> granted = granted(guarded, address);
    Map<String, String> marks = new TreeMap<>();
    guarded.keySet().stream()
        .filter(each -> each.endsWith("TOKEN") || !granted.containsKey(each))
        .forEach(each -> marks.put(each, UUID.randomUUID().toString()));
    Map<String, String> visible = new TreeMap<>(guarded);
    visible.putAll(marks);
    ConfigurableEnvironment probe = with(visible, granted(visible, address), environment, address);
    List<ConfigurationProperty> used = new ArrayList<>(Environments.below("latchkey", probe));
    used.addAll(Environments.below("spring.ssl", probe));
    for (ConfigurationProperty property : used) {
      String value = Environments.text(property, probe);
      marks.forEach(
          (variable, mark) -> {
            if (value.contains(mark)) {
              refuseUnless(TOKEN, property, variable, variable, address);
            }
          });
      if (!Environments.isOfUser(property) && files.contains(value)) {
        refuseUnless(TOKEN_FILE, property, "a file with your token", "VAULT_TOKEN", address);
      }
    }
  }

  private void refuseUnless(
      String allowed, ConfigurationProperty found, String what, String variable, String address) {
    String use =
        "%s refers to %s"
            .formatted(
                EffectiveProperty.withOrigin(found.getName().toString(), found.getOrigin()), what);
    if (!isFor(variable, address)) {
      throw forAnotherServer(use, variable, address);
    }
    if (!found.getName().equals(ConfigurationPropertyName.of(allowed))) {
      throw new LatchkeyException(
          use, "Remove it there. The command passes your token to %s only.".formatted(allowed));
    }
  }

  private LatchkeyException forAnotherServer(String problem, String variable, String address) {
    String name = addressOf(variable);
    return new LatchkeyException(
        "%s: %s is %s, and latchkey.vault.uri is %s"
            .formatted(problem, name, shown(all.getOrDefault(name, "not set")), shown(address)),
        ("The command uses your login only for the server in %1$s. If you trust the server of"
                + " the project, log in there, and set %1$s to its address.")
            .formatted(name));
  }

  /**
   * @param visible what placeholders can refer to
   * @param login what replaces the properties of a login, if there are none
   */
  private static ConfigurableEnvironment with(
      Map<String, String> visible,
      Map<String, String> login,
      ConfigurableEnvironment environment,
      String address) {
    Map<String, Object> values = new HashMap<>(visible);
    if (!visible.isEmpty()) {
      values.put(ADDRESS, address); // so that no variable changes the address that was compared
    }
    if (!namesLogin(environment)) {
      value("TOKEN", login).ifPresent(token -> values.put(TOKEN, token));
      if (Environments.text(NAMESPACE, environment).isEmpty()
          && !environment.containsProperty(KEEPS_NAMESPACE)) {
        value("NAMESPACE", login).ifPresent(namespace -> values.put(NAMESPACE, namespace));
      }
      Optional<String> certificate = value("CACERT", login);
      if (certificate.isPresent() && Environments.text(BUNDLE, environment).isEmpty()) {
        values.put(BUNDLE, "vault-cacert");
        values.put(
            "spring.ssl.bundle.pem.vault-cacert.truststore.certificate",
            "file:" + Path.of(certificate.get()).toAbsolutePath());
      }
    }
    return Environments.overridden(environment, values);
  }

  static boolean namesLogin(ConfigurableEnvironment environment) {
    return !Environments.text(TOKEN, environment).isEmpty()
        || !Environments.text(TOKEN_FILE, environment).isEmpty()
        || !Environments.text(METHOD, environment).matches("(?i)(token)?");
  }

  private static Optional<String> name(String suffix, Map<String, String> variables) {
    return PREFIXES.stream().map(each -> each + suffix).filter(variables::containsKey).findFirst();
  }

  private static Optional<String> value(String suffix, Map<String, String> variables) {
    return name(suffix, variables).map(variables::get);
  }

  private Map<String, String> granted(Map<String, String> variables, String address) {
    Map<String, String> granted = new TreeMap<>(variables);
    granted.keySet().removeIf(each -> !isFor(each, address));
    return granted;
  }

  private boolean isFor(String variable, String address) {
    Optional<String> meant = normalized(all.getOrDefault(addressOf(variable), ""));
    return meant.isPresent() && meant.equals(normalized(address));
  }

  private static String addressOf(String variable) {
    return variable.replaceFirst("_.*", "_ADDR");
  }

  /** Compared as text: what a host name resolves to can change. */
  private static Optional<String> normalized(String address) {
    try {
      URI uri = new URI(address.strip());
      if (uri.getScheme() == null || uri.getHost() == null) {
        return Optional.empty();
      }
      int standard = uri.getScheme().equalsIgnoreCase("https") ? 443 : 80;
      String origin =
          "%s://%s:%s"
              .formatted(
                  uri.getScheme(), uri.getHost(), uri.getPort() < 0 ? standard : uri.getPort());
      return Optional.of(origin.toLowerCase(Locale.ROOT) + uri.getRawPath().replaceAll("/+$", ""));
    } catch (URISyntaxException ex) {
      return Optional.empty();
    }
  }

  private static String shown(String address) {
    return address.replaceFirst("(?<=//).*@", "");
  }
}
