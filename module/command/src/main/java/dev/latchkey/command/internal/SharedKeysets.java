package dev.latchkey.command.internal;

import static dev.latchkey.property.internal.StoreChoice.VAULT;

import dev.latchkey.check.internal.ConfiguredPolicies;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.StoreChoice;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/** Finds other environments of a project that own the same keysets in the same Vault. */
record SharedKeysets(Project project, ConfigurableEnvironment selected) {

  private static final String DATABASE = "spring.datasource.url";

  private static final String ON_PURPOSE = "latchkey.rotation.several-databases";

  List<String> warnings() {
    if (place(selected).isEmpty()) {
      return List.of();
    }
    return project.configuredProfiles().stream()
        .flatMap(profile -> warning(profile).stream())
        .toList();
  }

  private Optional<String> warning(String profile) {
    try {
      ConfigurableEnvironment other =
          project.environment(new Selection(List.of(profile), project.selection().platform()));
      if (selected.getProperty(ON_PURPOSE, Boolean.class, false)
          && other.getProperty(ON_PURPOSE, Boolean.class, false)) {
        return Optional.empty();
      }
      if (!isEnvironment(other) || !place(other).equals(place(selected))) {
        return Optional.empty();
      }
      return owned(selected).stream()
          .filter(owned(other)::contains)
          .reduce((first, second) -> first + ", " + second)
          .map(
              keysets ->
                  "the profile %s has the same keys in the same Vault (%s). Give each environment its own latchkey.owner. A production that already has keys must keep its owner."
                      .formatted(profile, keysets));
    } catch (RuntimeException ex) {
      return Optional.empty(); // the profile needs variables or files that this machine lacks
    }
  }

  /** A profile that only adds a feature names neither the server nor another database. */
  private boolean isEnvironment(ConfigurableEnvironment other) {
    String database = Environments.text(DATABASE, selected);
    boolean selectsAnEnvironment = selected.getActiveProfiles().length > 0 || !database.isEmpty();
    return setsItself(VAULT, other)
        || (selectsAnEnvironment
            && setsItself(DATABASE, other)
            && !Environments.text(DATABASE, other).equals(database));
  }

  private boolean setsItself(String property, ConfigurableEnvironment other) {
    return EffectiveProperty.find(property, other)
        .map(ConfigurationProperty::getSource)
        .filter(
            it ->
                it.getUnderlyingSource() instanceof PropertySource<?> document
                    && !selected.getPropertySources().contains(document.getName()))
        .isPresent();
  }

  /** Where the keysets are; empty unless the files say that they are in a certain Vault. */
  private static Optional<String> place(ConfigurableEnvironment environment) {
    Map<String, String> place = KeysetPlace.of(environment);
    return EffectiveProperty.find(VAULT, environment)
        .filter(
            uri ->
                !Environments.isOfUser(uri) && StoreChoice.in(environment).type().equals("vault"))
        .map(
            _ ->
                String.join(
                    " ",
                    place.getOrDefault(VAULT, "").toLowerCase(Locale.ROOT),
                    place.get("latchkey.vault.namespace"),
                    place.get("latchkey.store.vault.mount"),
                    place.get("latchkey.store.vault.path")))
        .filter(text -> !text.startsWith(" ") && !text.contains("${"));
  }

  private static List<String> owned(ConfigurableEnvironment environment) {
    return ConfiguredPolicies.accessIn(environment, true).keysets().stream()
        .filter(each -> each.access().owns())
        .map(each -> each.id().toString())
        .toList();
  }
}
