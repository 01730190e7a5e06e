package dev.latchkey.check.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.annotation.internal.ConfiguredKeysets;
import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.internal.BackupRecord;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.store.Backend;
import dev.latchkey.store.Connections;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.StorePolicies.Access;
import dev.latchkey.store.StorePolicies.Keyset;
import dev.latchkey.store.StorePolicies.Secret;
import dev.latchkey.store.internal.ApplicationName;
import dev.latchkey.store.internal.SecretsWithoutStore;
import dev.latchkey.store.internal.UnnamedApplication;
import java.time.Clock;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * The access policies that follow from an application's configuration alone: no secret is looked
 * up, and no server is asked.
 */
public final class ConfiguredPolicies {

  private ConfiguredPolicies() {}

  /** Policy texts by role, such as {@code application} and {@code operator}. */
  public static Map<String, String> in(ConfigurableEnvironment environment) {
    ConfiguredReferences references = ConfiguredReferences.in(environment);
    StoreContext context = new StoreContext(references.environment(), Clock.systemUTC(), null);
    try (Connections opened = context.connections()) {
      Access access = access(references, resolvedAtStartup(environment), true);
      return Backend.policiesFor(context).texts(withoutSealed(access, references.environment()));
    }
  }

  /** Sealed secrets need no policy, unless they are about to move to Vault. */
  private static Access withoutSealed(Access access, ConfigurableEnvironment environment) {
    if (SecretsWithoutStore.in(environment).isEmpty() || StoreChoice.hasVault(environment)) {
      return access;
    }
    return new Access(
        access.keysets(),
        access.secrets().stream()
            .filter(it -> !it.prefix().equals(SecretReference.VAULT))
            .toList());
  }

  /**
   * The policy of one role.
   *
   * @throws LatchkeyException if the application needs no policy for that role
   */
  public static String of(String role, ConfigurableEnvironment environment) {
    Map<String, String> texts = in(environment);
    String text = texts.get(role);
    if (text == null) {
      throw new LatchkeyException(
          "There is no policy '%s' for this configuration".formatted(role),
          texts.isEmpty()
              ? "Nothing that the application uses has access policies. If it uses Vault, add"
                  + " dev.latchkey:latchkey-vault."
              : "Use one of: %s.".formatted(String.join(", ", texts.keySet())));
    }
    return text;
  }

  /**
   * The keysets and secrets that an application is configured to use.
   *
   * @param isShared whether other applications can use its store, so that it needs a name there
   */
  public static Access accessIn(ConfigurableEnvironment environment, boolean isShared) {
    return access(ConfiguredReferences.in(environment), resolvedAtStartup(environment), isShared);
  }

  /** The properties of an application, in which references to secrets stay as they are written. */
  public static ConfigurableEnvironment withoutLookups(ConfigurableEnvironment environment) {
    return ConfiguredReferences.in(environment).environment();
  }

  /** Only a running application knows the references in its annotations. */
  private static List<SecretReference> resolvedAtStartup(ConfigurableEnvironment environment) {
    return PropertyLookups.in(environment)
        .map(PropertyLookups::resolvedAtStartup)
        .orElse(List.of());
  }

  private static Access access(
      ConfiguredReferences references, List<SecretReference> resolved, boolean isShared) {
    Environment environment = references.environment();
    List<Keyset> keysets = new ArrayList<>();
    ConfiguredKeysets.from(environment)
        .keysets()
        .forEach(
            (name, keyset) ->
                keysets.add(
                    new Keyset(
                        new KeysetId(
                            owner(name, environment)
                                .orElseGet(() -> UnnamedApplication.owner(isShared)),
                            name),
                        keyset.access(),
                        keyset.template().family().hasPublicKeys(),
                        mayBeCreated(name, environment),
                        withBackupRecord(keyset.documents(), environment),
                        signsInKms(name, environment)
                            ? keyset.template().signingAlgorithm().orElse(null)
                            : null)));
    List<Secret> secrets = new ArrayList<>();
    Set<SecretReference> lookups = new LinkedHashSet<>(references.lookups());
    lookups.addAll(resolved);
    Predicate<SecretReference> following = references.following();
    for (SecretReference each : lookups) {
      secrets.add(
          new Secret(each.prefix(), each.path(), following.test(each), each.generate() != null));
    }
    references
        .followed()
        .forEach(each -> secrets.add(new Secret(each.prefix(), each.path(), true, false)));
    return new Access(keysets, secrets);
  }

  /** The names of the configured keysets that the application owns. */
  public static List<String> ownedKeysets(Environment environment) {
    return ConfiguredKeysets.from(environment).keysets().entrySet().stream()
        .filter(each -> each.getValue().access().owns())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** The owner of a keyset; empty if the application has no name. */
  public static Optional<String> owner(String keyset, Environment environment) {
    return text("latchkey.keysets.%s.owner".formatted(keyset), environment)
        .or(() -> text("latchkey.owner", environment))
        .or(() -> ApplicationName.in(environment).map(ApplicationName::asOwner));
  }

  /** The owner of the keysets without an owner of their own. */
  public static Optional<String> owner(Environment environment) {
    return text("latchkey.owner", environment).or(() -> ApplicationName.in(environment));
  }

  private static List<String> withBackupRecord(List<String> documents, Environment environment) {
    return text("latchkey.backup.public-key", environment).isEmpty()
        ? documents
        : Stream.concat(documents.stream(), Stream.of(BackupRecord.KIND)).toList();
  }

  private static Optional<String> text(String property, Environment environment) {
    return Optional.ofNullable(environment.getProperty(property)).filter(it -> !it.isBlank());
  }

  private static boolean signsInKms(String keyset, Environment environment) {
    return environment
        .getProperty("latchkey.keysets.%s.private-keys".formatted(keyset), "")
        .strip()
        .equalsIgnoreCase("kms");
  }

  private static boolean mayBeCreated(String keyset, Environment environment) {
    String prefix = "latchkey.keysets." + keyset;
    return !environment.getProperty(prefix + ".create", "").equalsIgnoreCase("never")
        && environment.getProperty(prefix + ".minimum-generation", Long.class, 0L) < 2;
  }
}
