package dev.latchkey.check.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Purpose;
import dev.latchkey.key.KeysetId;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.store.internal.ApplicationName;
import dev.latchkey.store.internal.UnnamedApplication;
import dev.latchkey.store.internal.disk.Development;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;

/**
 * An owner of keysets that comes from the application's name, because {@code latchkey.owner} is not
 * set. Such an owner changes with a rename, and is the same in all environments.
 */
public record DerivedOwner(String name, ConfigurableEnvironment environment) {

  private static final String OWNER = "latchkey.owner";

  private static final Set<String> STAGING = Set.of("staging", "stage", "qa", "uat");

  private static final Set<String> PRODUCTION = Set.of("prod", "production");

  /** Returns whether no property names the owner of a keyset. */
  static boolean owns(KeysetId keyset, ConfigurableEnvironment environment) {
    String ofKeyset = "latchkey.keysets.%s.owner".formatted(keyset.name());
    return EffectiveProperty.find(OWNER, environment).isEmpty()
        && EffectiveProperty.find(ofKeyset, environment).isEmpty();
  }

  /**
   * Refuses a staging environment that would have the keys of a production in the same Vault. An
   * action may have to repair exactly that.
   *
   * @param store the type of the store
   * @param owned supplies the configured keysets that the application owns
   */
  public static void requireOwnKeysInStaging(
      String store, Supplier<List<KeysetId>> owned, ConfigurableEnvironment environment) {
    String staging = profile(STAGING, environment).orElse(null);
    if (staging == null
        || profile(PRODUCTION, environment).isPresent()
        || !store.equalsIgnoreCase("vault")
        || EffectiveProperty.find(OWNER, environment).isPresent()
        || InMemory.isTestWithAnyStore(environment)
        || ProcessPurpose.in(environment) != Purpose.SERVICE) {
      return;
    }
    List<KeysetId> keysets = owned.get();
    if (!keysets.isEmpty()) {
      throw new DerivedOwner(keysets.get(0).owner(), environment).sharedWith(staging);
    }
  }

  private LatchkeyException sharedWith(String staging) {
    return new LatchkeyException(
        "latchkey.owner is not set, so the profile '%s' would share its keys with a production in the same Vault"
            .formatted(staging),
        """
          To keep the present keys, add this line to %s:

              latchkey.owner=%s

          That is safe only if production has another Vault or another owner. Otherwise, production accepts
          the tokens that this environment signs. To get separate keys, add this line instead:

              latchkey.owner=%s

          The new keys do not decrypt this environment's data, and need a newly printed policy. Never change the
          owner of production. See "Separate environments that share keys" in Latchkey's docs/start/environments.md.\
          """
            .formatted(fileOf(staging), name, forProfile(staging)));
  }

  /**
   * Refuses the first keyset of this owner, unless the store shows that no other owner has it.
   *
   * @param owners those that have a keyset of this name; empty if the store cannot be listed
   */
  void requireOnlyOwner(String keyset, Optional<List<String>> owners) {
    if (owners.isEmpty()) {
      throw renamed(
          "Keyset %s is not created without latchkey.owner: the store cannot be searched for an earlier owner"
              .formatted(keyset),
          "If the application or one of its workers already has keysets, keep them. Add this line, with the\n"
              + "spring.application.name that created them, even if that name is still '%s'"
                  .formatted(name),
          List.of("OLD-NAME"));
    }
    List<String> others = owners.get().stream().filter(it -> !it.equals(name)).sorted().toList();
    if (!others.isEmpty()) {
      throw renamed(
          "Keyset %s would get new keys for the owner '%s', but the store has its keys for '%s'"
              .formatted(keyset, name, String.join("', '", others)),
          "If the application has run %s, keep its keys with %s"
              .formatted(
                  others.contains(UnnamedApplication.OWNER)
                      ? "without a spring.application.name, or with another one"
                      : "with another spring.application.name",
                  others.size() == 1 ? "this line" : "one of these lines"),
          others);
    }
  }

  /** A new owner in the main file would silently give the other environments new keys too. */
  private LatchkeyException renamed(String finding, String howToKeep, List<String> earlier) {
    Optional<String> profile = environmentProfile();
    return new LatchkeyException(
        finding,
        """
        %s:

        %s

        If this is a new application, add this line to %s instead. Its new keys decrypt no existing data:

            latchkey.owner=%s

        No keyset was created. A policy in Vault names the owner, so print the policy again if the owner changes.\
        """
            .formatted(
                howToKeep,
                earlier.stream().map(it -> "    latchkey.owner=" + it).collect(joining("\n")),
                fileOf(profile.orElse("default")),
                profile.map(this::forProfile).orElse(name)));
  }

  /** Chooses the active profile that most likely names the environment, and not a feature. */
  private Optional<String> environmentProfile() {
    List<String> active = Development.profiles(environment).toList();
    return profile(PRODUCTION, environment)
        .or(() -> profile(STAGING, environment))
        .or(() -> active.stream().filter(it -> !Development.PROFILES.contains(it)).findFirst())
        .or(() -> active.stream().findFirst());
  }

  private static Optional<String> profile(Set<String> names, Environment environment) {
    return Development.profiles(environment)
        .filter(each -> names.contains(each.toLowerCase(Locale.ROOT)))
        .findFirst();
  }

  private String forProfile(String profile) {
    return ApplicationName.similarOwner(name + "-" + profile);
  }

  private static String fileOf(String profile) {
    return "application-%s.properties".formatted(profile);
  }
}
