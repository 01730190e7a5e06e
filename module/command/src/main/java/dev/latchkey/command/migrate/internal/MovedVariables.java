package dev.latchkey.command.migrate.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.Selection;
import dev.latchkey.command.internal.StoreName;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.rule.SecretRules;
import dev.latchkey.command.migrate.internal.EnvFile.Variable;
import dev.latchkey.command.migrate.internal.VariableUses.Use;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;

/** Decides which variables of one environment move to the path of its profile. */
final class MovedVariables {

  /** Libraries read these variables themselves, whatever properties also use them. */
  static final Pattern CREDENTIALS =
      Pattern.compile(
          "(?:LATCHKEY|JASYPT)_.*|(?:VAULT|BAO)_TOKEN|AWS_(?:ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN)");

  /** Often set only by a variable. Spring Boot's metadata is on the class path only in Maven. */
  private static final List<String> OF_SPRING_BOOT =
      List.of(
          """
          spring.datasource.url spring.datasource.password spring.r2dbc.url spring.r2dbc.password
          spring.flyway.password spring.liquibase.password spring.mongodb.uri spring.mongodb.password
          spring.data.redis.url spring.data.redis.password spring.rabbitmq.password
          spring.mail.password spring.elasticsearch.password spring.security.user.password
          server.ssl.key-password server.ssl.key-store-password server.ssl.trust-store-password\
          """
              .split("\\s+", -1));

  private final EnvFile file;
  private final VariableNames names;
  private final String profile;
  private final String profilesToActivate;
  private final ProfileLines lines;
  private final VariableUses uses;
  private final SecretRules rules;
  private final EarlyProperties early;

  /** Patterns for the properties of the SSL bundles with which Latchkey connects to Vault. */
  private final List<String> bundlesOfVault;

  private final Set<String> moved = new LinkedHashSet<>();
  private final Set<String> decrypted = new LinkedHashSet<>();
  private final List<String> staying = new ArrayList<>();
  private final List<String> possible = new ArrayList<>();

  MovedVariables(
      EnvFile file,
      Project project,
      List<ConfigurationFile> configuration,
      VariableUses uses,
      SecretRules rules,
      EarlyProperties early)
      throws IOException {
    this.file = file;
    this.names = new VariableNames(file.variables().keySet());
    this.profile = project.selection().profiles().get(0);
    this.profilesToActivate = ReplacedProfiles.of(project).all();
    this.uses = uses;
    this.rules = rules;
    this.early = early;
    this.bundlesOfVault =
        uses.settings().stream()
            .filter(each -> each.name().equals("latchkey.vault.ssl.bundle"))
            .map(each -> "spring\\.ssl\\.bundle\\.\\w+\\." + Pattern.quote(each.value()) + "\\..*")
            .toList();
    this.lines = new ProfileLines(project, profile, configuration, deployed(project));
  }

  /** The configuration with the profiles that the file activates, or else with the advised ones. */
  private ConfigurableEnvironment deployed(Project project) {
    Variable active = file.variables().get("SPRING_PROFILES_ACTIVE");
    String list = active == null ? "" : active.value().replaceAll("\\s#.*|[\\s\"']", "");
    if (active == null || !list.matches("[\\w.-]++(?:,[\\w.-]++)*+")) {
      return project.environment(
          new Selection(
              List.of(profilesToActivate.split(",", -1)), project.selection().platform()));
    }
    ConfigurableEnvironment environment =
        project.environment(
            new Selection(List.of(list.split(",", -1)), project.selection().platform()));
    if (!environment.matchesProfiles(profile)) {
      throw new LatchkeyException(
          "%s: SPRING_PROFILES_ACTIVE does not activate the profile %s"
              .formatted(active.location(), profile),
          "Nothing was changed. Check that the file is from that environment. If the environment"
              + " is getting a new profile, append it to the variable, in the file and in the deployment.");
    }
    return environment;
  }

  /** Returns the secrets to store below the application's path, and defines their lines. */
  List<Secret> plan(
      String path, ImportConflicts imports, JasyptMarkers markers, @Nullable Jasypt jasypt) {
    Map<String, List<Use>> placeholders =
        Stream.concat(
                uses.placeholders().stream(),
                variables()
                    .flatMap(each -> Use.in(VariableUses.setting(each.name(), each.value()))))
            .collect(Collectors.groupingBy(each -> names.supplying(each.name()).orElse("")));
    Map<String, List<String>> properties =
        properties().collect(Collectors.groupingBy(each -> names.supplying(each).orElse("")));
    String target = path + "/" + StoreName.of(profile);
    List<Secret> secrets = new ArrayList<>();
    List<String> notEmpty = new ArrayList<>();
    for (Variable each : variables().toList()) {
      List<Use> naming = placeholders.getOrDefault(each.name(), List.of());
      List<String> defined =
          Stream.concat(
                  naming.stream().map(Use::name),
                  properties.getOrDefault(each.name(), List.of()).stream())
              .distinct()
              .toList();
      Optional<String> encrypted = markers.ciphertext(each.value());
      if (encrypted.isEmpty() && !isSecret(each, naming, defined)) {
        if (Stream.concat(Stream.of(each.name()), naming.stream().flatMap(Use::names))
            .anyMatch(name -> rules.mayBeKey(name, each.value()))) {
          possible.add(each.name());
        }
        continue;
      }
      if (encrypted.isEmpty() && markers.occurInText(each.value())) {
        staying.add(
            SecretRules.withoutSecrets(each.name())
                + ": a part of it is encrypted with jasypt; give that part a variable of its own");
        continue;
      }
      String field = StoreName.of(each.name());
      String reference = new Secret(target, field, "", "").reference();
      Optional<String> obstacle =
          encrypted.isPresent() && jasypt == null
              ? Optional.of("encrypted with jasypt; add --jasypt-password to move it")
              : obstacle(each, defined, reference).or(() -> imports.obstacle(target));
      if (obstacle.isPresent()) {
        staying.add(SecretRules.withoutSecrets(each.name()) + ": " + obstacle.get());
        continue;
      }
      String value = literal(each);
      if (encrypted.isPresent() && jasypt != null) {
        value = jasypt.decrypt(encrypted.get(), each.location());
      }
      secrets.add(new Secret(target, field, value, each.location(), true));
      moved.add(each.name());
      if (encrypted.isPresent()) {
        decrypted.add(each.name());
      }
      if (!value.isEmpty()) {
        notEmpty.addAll(defined);
      }
      defined.forEach(name -> lines.define(name, reference));
    }
    lines.refuseEmpty(notEmpty);
    return secrets;
  }

  /** A property needs no line if it has only the placeholder of its own variable. */
  private Stream<String> properties() {
    Set<ConfigurationPropertyName> inFiles =
        uses.settings().stream()
            .map(each -> VariableNames.property(each.name()))
            .collect(Collectors.toSet());
    return Stream.concat(
        uses.settings().stream().filter(each -> !isOnlyItsVariable(each)).map(Setting::name),
        Stream.concat(rules.knownProperties(), OF_SPRING_BOOT.stream())
            .filter(each -> !inFiles.contains(VariableNames.property(each))));
  }

  private boolean isOnlyItsVariable(Setting setting) {
    return Use.in(setting)
            .filter(each -> each.isOutermost() && each.text().equals(setting.value()))
            .anyMatch(each -> names.supplying(each.name()).equals(names.supplying(setting.name())))
        && lines.isActive(setting);
  }

  /** The rules take some values for templates, so the names alone can decide too. */
  private boolean isSecret(Variable variable, List<Use> naming, List<String> properties) {
    Predicate<String> isSecret =
        value ->
            naming.stream().anyMatch(each -> each.hasSecret(value, rules))
                || Stream.concat(Stream.of(variable.name()), properties.stream())
                    .anyMatch(each -> VariableUses.isSecret(each, value, rules));
    return isSecret.test(variable.value())
        || (!variable.value().matches("(?i)[\"']?(?:true|false|\\d+)[\"']?")
            && isSecret.test(VariableUses.ANY_VALUE));
  }

  private Optional<String> obstacle(Variable variable, List<String> defined, String reference) {
    if (CREDENTIALS.matcher(variable.name()).matches()
        || defined.stream().anyMatch(this::isEarly)) {
      return Optional.of("read before secrets are looked up");
    }
    if (uses.direct().containsKey(variable.name())) {
      return Optional.of(uses.direct().get(variable.name()) + " reads it directly");
    }
    if (defined.isEmpty()) {
      return Optional.of("no placeholder or known property uses it, but a library may read it");
    }
    if (variable.value().matches("(?s)|\\{cipher}.*|\\$\\{[a-z-]+@[^{}]*}")) {
      return Optional.of("its value is empty, a reference, or encrypted for Spring Cloud");
    }
    return defined.stream().flatMap(each -> lines.obstacle(each, reference).stream()).findFirst();
  }

  private boolean isEarly(String name) {
    List<String> receivers = new ArrayList<>(List.of(name));
    uses.naming(name).forEach(each -> receivers.add(each.setting().name()));
    return early.contains(VariableUses.setting(name, ""))
        || bundlesOfVault.stream()
            .anyMatch(bundle -> receivers.stream().anyMatch(each -> each.matches(bundle)));
  }

  private static String literal(Variable variable) {
    if (variable.exactValue().contains("${")) {
      throw new LatchkeyException(
          "%s: %s contains ${, which Spring expands in a variable, but not in a secret"
              .formatted(variable.location(), variable),
          "Nothing was changed. Write the expanded value in the file. To keep the variable instead,"
              + " give it an empty value in the file.");
    }
    return variable.value();
  }

  private Stream<Variable> variables() {
    return file.variables().values().stream();
  }

  /** The variables that stay, although their names may be those of secrets. */
  Stream<String> possibleSecrets() {
    return possible.stream();
  }

  boolean haveMoved() {
    return !moved.isEmpty();
  }

  ProfileLines lines() {
    return lines;
  }

  /** Whether a variable sets a property, also as an option of Java or in Spring's JSON. */
  boolean supply(String name) {
    return names.supplying(name).isPresent() || file.setsWithinAValue(name);
  }

  boolean needJasypt(JasyptMarkers markers) {
    return variables()
        .anyMatch(each -> !moved.contains(each.name()) && markers.occurInText(each.value()));
  }

  /** What to do with the variables and their file, without any value. */
  String describe() {
    StringBuilder text = new StringBuilder();
    if (!moved.isEmpty()) {
      text.append(
          list(
              """
          Deploy these changes with the variables still set. At startup, the application compares each variable with
          its stored secret. Once the log says "Comparison: equal", remove these variables, and keep all others:
          """,
              moved.stream().filter(each -> !decrypted.contains(each)).toList()));
      text.append(
          list(
              """
          These variables are encrypted with jasypt, as in ENC(...). Without jasypt, that text would become the
          secret, so remove them in the same deployment that brings these changes:
          """,
              decrypted));
      text.append(
          """

          Remove the variables only from this application, since others may still need them, and keep a copy for
          rollbacks. With Docker Compose, also remove their lines under 'environment': an empty variable fails startup.
          """);
      if (!supply("spring.profiles.active")) {
        text.append(
            """

            No variable activates the profile %1$s. Unless the deployment does so in another way, set
            SPRING_PROFILES_ACTIVE=%2$s there. Without the profile, it would use the defaults in your files.
            """
                .formatted(profile, profilesToActivate));
      }
    }
    return text + list("These secrets stay in their variables:\n", staying) + file.advice();
  }

  private static String list(String title, Collection<String> lines) {
    return lines.isEmpty() ? "" : "\n" + title + String.join("\n", lines) + "\n";
  }
}
