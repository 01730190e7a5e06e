package dev.latchkey.command;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.command.internal.MissingProviders;
import dev.latchkey.command.internal.Project;
import dev.latchkey.command.internal.SealedSecrets;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.env.internal.raw.ReplacedLogins;
import dev.latchkey.property.internal.Modules;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.internal.IssuedCredentials;
import dev.latchkey.store.SecretSources;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.internal.PutCommand;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Decides which secrets an application needs, and which of them it lacks. {@link CheckCommand}
 * reports the result, and {@link MissingSecrets} prompts for what is missing.
 */
record NeededSecrets(Project project, ConfiguredReferences references) {

  static NeededSecrets in(Project project, ConfigurableEnvironment environment) {
    StoreContext context = new StoreContext(environment, Clock.systemUTC(), null);
    return new NeededSecrets(
        project, ConfiguredReferences.in(environment).answeredBy(SecretSources.prefixes(context)));
  }

  /** Returns the lookups and imports, followed by the rotating secrets. */
  List<Need> all() {
    List<Need> all = new ArrayList<>();
    Predicate<SecretReference> following = references.following();
    for (SecretReference each : references.lookups()) {
      all.add(new Need(each, each, references.optional().contains(each), following.test(each)));
    }
    ReplacedLogins logins = ReplacedLogins.in(references.environment());
    for (SecretReference each : references.followed()) {
      List<SecretReference> fields = logins.requiredIn(each);
      for (SecretReference field : fields.isEmpty() ? List.of(each) : fields) {
        all.add(new Need(each, field, false, true));
      }
    }
    return all;
  }

  /**
   * Reads what startup would read. Leased credentials are revoked.
   *
   * @throws LatchkeyException if the source does not say whether it has the secret
   */
  Answer read(Need need, SecretSource source) {
    SecretReference reference = need.reference();
    if (need.configured().isHierarchy() && references.followed().contains(need.configured())) {
      Optional<SecretValue> ignored = source.readNewest(reference.path()); // says why it cannot be
    }
    if (new MissingProviders(project.resources()).lacks(source)) {
      return new Skipped(
          "The command has no source for this prefix",
          Modules.of(reference.prefix() + "@")
              .map(
                  "Add %s to the dependencies of the Maven plugin, or use the launcher."::formatted)
              .orElse(""));
    }
    Optional<SecretValue> found = ask(reference, source);
    found.flatMap(SecretValue::lease).ifPresent(source::revoke);
    String field = reference.field();
    if (found.isPresent() && (field == null || found.get().has(field))) {
      if (field != null) {
        String ignored = found.get().get(field); // fails if it has no text
      }
      return new Found(found.get());
    }
    if (reference.generate() != null ? !(source instanceof SealedSecrets) : need.isOptional()) {
      return new NotRequired();
    }
    return missing(reference, found.isEmpty(), source);
  }

  /** If Vault is unavailable, nothing else can be checked. */
  private static Optional<SecretValue> ask(SecretReference reference, SecretSource source) {
    try {
      return source instanceof SealedSecrets file && file.keys().isEmpty()
          ? file.readMasked(reference.path(), reference.version())
          : source.read(reference.path(), reference.version());
    } catch (StoreUnavailableException ex) {
      if (reference.prefix().equals(SecretReference.VAULT)) {
        throw ex;
      }
      throw new LatchkeyException(String.valueOf(ex.getMessage()), ex.action(), ex);
    }
  }

  /** A source knows neither how the command was started nor for which project. */
  private Missing missing(SecretReference reference, boolean isNew, SecretSource source) {
    String path = reference.path();
    String field = Objects.requireNonNullElse(reference.field(), "name");
    String problem =
        isNew ? path + " does not exist" : "%s has no field '%s'".formatted(path, field);
    String typed = reference.version() == null ? reference.field() : null;
    if (source instanceof SealedSecrets) {
      String pipe = reference.generate() != null ? "openssl rand -hex 32 | " : "";
      return new Missing(
          problem,
          "Seal it: `%s%s`.".formatted(pipe, put().line(path, field)),
          IssuedCredentials.howToGet(path).isEmpty() ? typed : null);
    }
    Optional<String> advice = source.howToWrite(path, field, isNew);
    if (advice.isPresent()
        && reference.prefix().equals(SecretReference.VAULT)
        && source.mayWrite(path)) {
      return new Missing(problem, put().advice(path, field), typed);
    }
    return new Missing(
        problem, advice.orElse("Write it to the %s.".formatted(source.description())), null);
  }

  PutCommand put() {
    return (path, field) -> project.advice().command("secret", "put", path, field);
  }

  /**
   * Something that startup reads.
   *
   * @param configured the reference as the configuration has it
   * @param reference the same, or the field in which a client of a rotating secret has its password
   * @param isOptional whether the application starts without it
   * @param rotates whether the application polls it
   */
  record Need(
      SecretReference configured, SecretReference reference, boolean isOptional, boolean rotates) {}

  /** What a source says about a need. */
  sealed interface Answer {}

  record Found(SecretValue value) implements Answer {}

  /** The secret is absent, but it has a fallback, or startup generates it. */
  record NotRequired() implements Answer {}

  /** Only the application can reach the source. */
  record Skipped(String reason, String action) implements Answer {}

  /**
   * The secret is absent, and startup fails without it.
   *
   * @param field the field to write; null if no typed value would answer the reference
   */
  record Missing(String problem, String action, @Nullable String field) implements Answer {}
}
