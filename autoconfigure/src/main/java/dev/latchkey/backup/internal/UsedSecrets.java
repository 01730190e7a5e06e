package dev.latchkey.backup.internal;

import dev.latchkey.env.internal.ConfiguredReferences;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.SecretStatus;
import dev.latchkey.secret.SecretValue;
import dev.latchkey.secret.SecretValue.Kind;
import dev.latchkey.secret.rotating.internal.RotatingSecrets;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.StringUtils;

/** The secrets that an application refers to, and which of them belong in a backup. */
record UsedSecrets(ConfigurableEnvironment environment, RotatingSecrets rotating) {

  /** The paths in properties, imports, annotations and rotating secrets, with pinned versions. */
  List<SecretReference> paths() {
    ConfiguredReferences configured =
        ConfiguredReferences.in(environment).answeredBy(Set.of(SecretReference.VAULT));
    return Stream.of(
            configured.lookups(),
            configured.followed(),
            PropertyLookups.in(environment)
                .map(PropertyLookups::resolvedAtStartup)
                .orElse(List.of()),
            rotating.status().values().stream().map(SecretStatus::reference).toList())
        .flatMap(Collection::stream)
        .map(UsedSecrets::pathOf)
        .distinct()
        .toList();
  }

  static SecretReference pathOf(SecretReference field) {
    return new SecretReference(field.prefix(), field.path(), field.version(), null, null);
  }

  /** Decides without reading the path, since a read of leased credentials creates new ones. */
  Optional<String> whyLeftOut(SecretReference path) {
    if (!path.prefix().equals(SecretReference.VAULT)) {
      return Optional.of("another source");
    }
    if (StringUtils.hasText(environment.getProperty("latchkey.sealed-file"))) {
      return Optional.empty(); // it is read-only, but has no leases
    }
    boolean isKeyValue =
        kindAtStartup(path)
            .map(kind -> kind == Kind.KV)
            .orElseGet(() -> rotating.source(path.prefix()).mayWrite(path.path()));
    return isKeyValue
        ? Optional.empty()
        : Optional.of("a lease, or another secret outside KV version 2");
  }

  private Optional<Kind> kindAtStartup(SecretReference path) {
    return PropertyLookups.in(environment)
        .flatMap(lookups -> lookups.kindOf(path))
        .or(
            () ->
                rotating.status().values().stream()
                    .filter(each -> each.reference().equals(path))
                    .map(SecretStatus::kind)
                    .findFirst());
  }

  /**
   * Reads the pinned or the newest version; empty if the path does not exist, as with a fallback.
   */
  Optional<SecretValue> read(SecretReference path) {
    SecretSource source = rotating.source(path.prefix());
    return path.version() == null
        ? source.readNewest(path.path())
        : source.read(path.path(), path.version());
  }
}
