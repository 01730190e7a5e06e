package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.shell.ShellLogin;
import dev.latchkey.command.internal.shell.ShellRoute;
import dev.latchkey.command.internal.shell.ShellRoute.Purpose;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.StoreContext;
import dev.latchkey.vault.internal.shell.IgnoredVariables;
import dev.latchkey.vault.internal.shell.ShellVariables;
import dev.latchkey.vault.internal.shell.Variable;
import dev.latchkey.vault.internal.shell.VaultRoute;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.boot.bootstrap.BootstrapRegistry;
import org.springframework.boot.bootstrap.DefaultBootstrapContext;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Decides between the user's shell and the project, for each setting of a connection to Vault. The
 * shell's login is meant for the server in {@code VAULT_ADDR}, and a project can name any server.
 * So the configuration of a project does not see that login, and only a connection to the same
 * server gets it.
 */
final class VaultVariables {

  private static final String TOKEN = "latchkey.vault.token";
  private static final String TOKEN_FILE = "latchkey.vault.token-file";
  private static final String NAMESPACE = "latchkey.vault.namespace";
  private static final String METHOD = "latchkey.vault.authentication";
  private static final String KEEPS_NAMESPACE = "command.keeps-namespace";
  private static final List<String> OF_CONNECTION = List.of("ssl", "retry");

  /** The settings of Vault's command that Latchkey does not have. */
  private static final List<String> UNSUPPORTED =
      List.of("MAX_RETRIES", "RATE_LIMIT", "SRV_LOOKUP", "WRAP_TTL");

  /** Whose view of the server a subcommand takes. */
  enum Role {
    APPLICATION,
    OPERATOR
  }

  private static final Pattern GUARDED =
      Pattern.compile("(?i)(?:VAULT|BAO)_(?:TOKEN|NAMESPACE|CACERT)");

  private final Map<String, String> all;
  private final Map<String, String> guarded = new TreeMap<>();
  private final TokenFiles files;
  private final Consumer<String> notes;

  /** By address, so that a token helper runs once. */
  private final Map<String, Optional<ShellLogin>> logins = new HashMap<>();

  VaultVariables(Map<String, String> variables, Consumer<String> notes) {
    this.notes = notes;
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
  static Map<String, Object> others(Map<String, String> all) {
    Map<String, Object> others = new HashMap<>(all);
    others.keySet().removeIf(GUARDED.asMatchPredicate());
    return others;
  }

  /**
   * The context for a connection to the configured server, and for nothing else.
   *
   * @throws LatchkeyException if the configuration would send a variable or the token elsewhere
   */
  StoreContext forConnection(ConfigurableEnvironment environment, Role role) {
    if (environment.getProperty(StoreChoice.VAULT, "").isBlank()) {
      return context(environment, VaultRoute.configured());
    }
    Optional<ShellLogin> login = loginInUse(environment);
    refuseOtherUses(environment, login);
    Optional<Variable> unused =
        Variable.first(guarded, "VAULT_TOKEN", "BAO_TOKEN")
            .filter(each -> !shell(environment).applies(each.name()));
    if (!namesLogin(environment) && login.isEmpty() && unused.isPresent()) {
      throw forAnotherServer(unused.get() + " is not used", unused.get().name(), environment);
    }
    warn(environment, role);
    Map<String, Object> values = new HashMap<>();
    login.ifPresent(
        each ->
            values.putAll(each.isOfAgent() ? Map.of(METHOD, "none") : Map.of(TOKEN, each.token())));
    namespaceOfShell(environment, role).ifPresent(each -> values.put(NAMESPACE, each.value()));
    return context(
        Environments.overridden(withGranted(environment), values), route(environment, role));
  }

  private static StoreContext context(ConfigurableEnvironment environment, VaultRoute route) {
    DefaultBootstrapContext registry = new DefaultBootstrapContext();
    registry.register(VaultRoute.class, BootstrapRegistry.InstanceSupplier.of(route));
    return new StoreContext(environment, Clock.systemUTC(), registry);
  }

  private VaultRoute route(ConfigurableEnvironment environment, Role role) {
    ShellVariables shell = shell(environment);
    if (!shell.isForServer() || (role == Role.APPLICATION && namesLogin(environment))) {
      return VaultRoute.configured();
    }
    if (loginInUse(environment).filter(ShellLogin::isOfAgent).isPresent()) {
      return new ShellRoute(shell, Purpose.AGENT_LOGIN, notes);
    }
    if (Environments.text(METHOD, environment).equalsIgnoreCase("cert")) {
      return new ShellRoute(shell, Purpose.CERTIFICATE_LOGIN, notes);
    }
    return new ShellRoute(shell, role == Role.OPERATOR ? Purpose.OPERATOR : Purpose.CHECK, notes);
  }

  private Optional<ShellLogin> loginInUse(ConfigurableEnvironment environment) {
    return namesLogin(environment) ? Optional.empty() : login(environment);
  }

  private synchronized Optional<ShellLogin> login(ConfigurableEnvironment environment) {
    return logins.computeIfAbsent(
        address(environment),
        address -> {
          try {
            return ShellLogin.find(shell(environment));
          } catch (LatchkeyException ex) {
            notes.accept(
                "Warning: your own login is not used. %s. %s"
                    .formatted(ex.getMessage(), ex.action()));
            return Optional.empty();
          }
        });
  }

  /** The shell's namespace, if an operator's project has neither a namespace nor a login. */
  private Optional<Variable> namespaceOfShell(ConfigurableEnvironment environment, Role role) {
    if (role == Role.APPLICATION
        || namesLogin(environment)
        || environment.containsProperty(KEEPS_NAMESPACE)
        || !Environments.text(NAMESPACE, environment).isEmpty()) {
      return Optional.empty();
    }
    ShellVariables shell = shell(environment);
    // an address and a token of one prefix are complete: the other prefix does not move secrets
    boolean isComplete =
        shell.find("TOKEN").filter(each -> shell.hasOwnAddress(each.name())).isPresent();
    return shell.find("NAMESPACE").filter(each -> !isComplete || shell.hasOwnAddress(each.name()));
  }

  private String namespace(ConfigurableEnvironment environment, Role role) {
    return namespaceOfShell(environment, role)
        .map(Variable::value)
        .orElseGet(() -> Environments.text(NAMESPACE, withGranted(environment)));
  }

  /**
   * The option {@code -namespace} with which Vault's command acts in the same namespace, or an
   * empty text.
   */
  String namespaceOption(ConfigurableEnvironment environment, Role role) {
    String namespace = namespace(environment, role);
    if (namespace.isEmpty() && shell(environment).find("NAMESPACE").isPresent()) {
      return "/";
    }
    return namespace.contains("${") ? "" : namespace;
  }

  /** Says which setting is used wherever the shell and the project disagree. */
  private void warn(ConfigurableEnvironment environment, Role role) {
    Map<String, String> ignored = IgnoredVariables.among(all, withGranted(environment));
    ShellVariables shell = shell(environment);
    if (role == Role.APPLICATION) {
      ignored.keySet().removeIf(name -> name.endsWith("_TOKEN") && namesLogin(environment));
      ignored.values().forEach(each -> notes.accept("Warning: %s.".formatted(each)));
    } else if (shell.isForServer()) {
      shell
          .find("NAMESPACE")
          .filter(each -> ignored.containsKey(each.name()))
          .ifPresent(each -> warnOfNamespace(each, environment));
      UNSUPPORTED.stream()
          .flatMap(each -> shell.find(each).stream())
          .forEach(
              each -> notes.accept("Warning: %s has no effect on this command.".formatted(each)));
    } else if (!ignored.isEmpty()) {
      notes.accept(
          "Warning: the command does not use %s: %s."
              .formatted(
                  String.join(", ", ignored.keySet()),
                  addresses(ShellVariables.VAULT, environment)));
    }
  }

  private void warnOfNamespace(Variable ofShell, ConfigurableEnvironment environment) {
    String template =
        namespaceOfShell(environment, Role.OPERATOR).isPresent()
            ? "Warning: the command uses %2$s of %1$s, but the application uses %3$s."
            : "Warning: %1$s selects %2$s, but the command uses %3$s, as the application does.";
    notes.accept(
        template.formatted(
                ofShell,
                ShellVariables.describeNamespace(ofShell.value()),
                ShellVariables.describeNamespace(namespace(environment, Role.APPLICATION)))
            + " To change the application's namespace, set latchkey.vault.namespace.");
  }

  /**
   * The configuration without the application's login, so that the user's token replaces it.
   *
   * @return empty if the application has no login, or the user has no token for its server
   */
  Optional<ConfigurableEnvironment> withoutLogin(ConfigurableEnvironment environment) {
    if (!namesLogin(environment) || login(environment).isEmpty()) {
      return Optional.empty();
    }
    Map<String, Object> values = new HashMap<>(Map.of(METHOD, "token", TOKEN, "", TOKEN_FILE, ""));
    // only the application's own machine sets the variables of its credentials
    unresolvedCredentials(environment).forEach(each -> values.put(each.getName().toString(), ""));
    // secrets belong in the namespace in which the application looks for them
    values.put(KEEPS_NAMESPACE, "true");
    return Optional.of(Environments.overridden(environment, values));
  }

  /** Where an operator's token for the configured server comes from. */
  OperatorStore.Login operatorLogin(ConfigurableEnvironment environment) {
    return shell(environment).find("TOKEN").isPresent()
        ? OperatorStore.Login.GIVEN_TOKEN
        : OperatorStore.Login.STORED_TOKEN;
  }

  /** The properties of the application's login that refer to a variable that is not set. */
  static Stream<ConfigurationProperty> unresolvedCredentials(ConfigurableEnvironment environment) {
    return Environments.below("latchkey.vault", environment).stream()
        .filter(
            each ->
                each.getName().getNumberOfElements() > 3
                    || each.getName().toString().startsWith(TOKEN))
        .filter(each -> !OF_CONNECTION.contains(each.getName().getElement(2, Form.UNIFORM)))
        .filter(each -> Environments.text(each, environment).contains("${"));
  }

  /** The configured server, its namespace, and the source of the user's token. */
  String describe(ConfigurableEnvironment environment, Role role) {
    String address = environment.getProperty(StoreChoice.VAULT, "");
    String namespace = namespace(environment, role);
    warn(environment, role);
    return "Vault at "
        + shown(address)
        + (namespace.isEmpty() ? "" : ", namespace " + namespace)
        + loginInUse(environment).map(each -> ", with " + each.source()).orElse("");
  }

  /** Whether a text contains a token of the user. */
  boolean isTokenIn(String text) {
    Stream<String> variables =
        Stream.of("VAULT_TOKEN", "BAO_TOKEN").map(it -> guarded.getOrDefault(it, ""));
    // a short one is that of a development server, such as "root", and occurs by chance
    return Stream.concat(variables, files.tokens())
        .anyMatch(each -> each.length() >= 16 && text.contains(each));
  }

  /**
   * Fails if a property would send the user's credentials elsewhere. To find such a property,
   * resolves the configuration with random marks in place of the credentials.
   */
  private void refuseOtherUses(ConfigurableEnvironment environment, Optional<ShellLogin> login) {
    ShellVariables shell = shell(environment);
    Map<String, String> marks = new TreeMap<>();
    guarded.keySet().stream()
        .filter(each -> each.endsWith("TOKEN") || !shell.applies(each))
        .forEach(each -> marks.put(each, UUID.randomUUID().toString()));
    Map<String, String> visible = new TreeMap<>(guarded);
    visible.putAll(marks);
    String loginMark = UUID.randomUUID().toString();
    login.ifPresent(each -> visible.put(TOKEN, loginMark));
    ConfigurableEnvironment probe = with(visible, environment);
    String prefix = shell.applies(ShellVariables.BAO) ? ShellVariables.BAO : ShellVariables.VAULT;
    TokenFiles reserved = shell.isForServer() ? files : TokenFiles.forAnotherServer(all);
    List<ConfigurationProperty> used = new ArrayList<>(Environments.below("latchkey", probe));
    used.addAll(Environments.below("spring.ssl", probe));
    for (ConfigurationProperty property : used) {
      String value = Environments.text(property, probe);
      marks.forEach(
          (variable, mark) -> {
            if (value.contains(mark)) {
              refuseUnless(TOKEN, property, variable, variable, environment);
            }
          });
      if (value.contains(loginMark)) {
        refuseUnless(TOKEN, property, "your token", prefix, environment);
      }
      if (!Environments.isOfUser(property) && reserved.contains(value)) {
        refuseUnless(TOKEN_FILE, property, "a file with your token", prefix, environment);
      }
    }
  }

  private void refuseUnless(
      String allowed,
      ConfigurationProperty found,
      String what,
      String variable,
      ConfigurableEnvironment environment) {
    String use =
        "%s refers to %s"
            .formatted(
                EffectiveProperty.withOrigin(found.getName().toString(), found.getOrigin()), what);
    if (!shell(environment).applies(variable)) {
      throw forAnotherServer(use, variable, environment);
    }
    if (!found.getName().equals(ConfigurationPropertyName.of(allowed))) {
      throw new LatchkeyException(
          use, "Remove it there. The command passes your token to %s only.".formatted(allowed));
    }
  }

  private LatchkeyException forAnotherServer(
      String problem, String variable, ConfigurableEnvironment environment) {
    String name = shell(environment).addressOf(variable);
    return new LatchkeyException(
        problem + ": " + addresses(variable, environment),
        ("The command uses your login only for the server in %1$s. If you trust the server of"
                + " the project, log in there, and set %1$s to its address.")
            .formatted(name));
  }

  private String addresses(String variable, ConfigurableEnvironment environment) {
    String name = shell(environment).addressOf(variable);
    return "%s is %s, and latchkey.vault.uri is %s"
        .formatted(name, shown(all.getOrDefault(name, "not set")), shown(address(environment)));
  }

  /** The configuration with the variables that are meant for its server. */
  private ConfigurableEnvironment withGranted(ConfigurableEnvironment environment) {
    Map<String, String> granted = new TreeMap<>(guarded);
    granted.keySet().removeIf(each -> !shell(environment).applies(each));
    return with(granted, environment);
  }

  private ConfigurableEnvironment with(
      Map<String, String> visible, ConfigurableEnvironment environment) {
    Map<String, Object> values = new HashMap<>(visible);
    if (!visible.isEmpty() || shell(environment).isForServer()) {
      values.put(StoreChoice.VAULT, address(environment)); // keeps the compared address fixed
    }
    return Environments.overridden(environment, values);
  }

  static boolean namesLogin(ConfigurableEnvironment environment) {
    return !Environments.text(TOKEN, environment).isEmpty()
        || !Environments.text(TOKEN_FILE, environment).isEmpty()
        || !Environments.text(METHOD, environment).matches("(?i)(token)?");
  }

  private ShellVariables shell(ConfigurableEnvironment environment) {
    Map<String, String> variables = new HashMap<>(all);
    variables.putAll(guarded);
    return new ShellVariables(variables, address(environment));
  }

  private static String address(ConfigurableEnvironment environment) {
    return Environments.text(StoreChoice.VAULT, environment);
  }

  private static String shown(String address) {
    return address.replaceFirst("(?s)^(\\w+://)?.*@", "$1");
  }
}
