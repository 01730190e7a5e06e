package dev.latchkey.autoconfigure.key;

import dev.latchkey.LatchkeyException;
import dev.latchkey.autoconfigure.internal.ServedJwkSets;
import dev.latchkey.autoconfigure.key.KeysetProperties.WhenCompromised;
import dev.latchkey.imports.internal.ImportFrom;
import dev.latchkey.imports.internal.format.KeyOptions;
import dev.latchkey.internal.DurationText;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.rotation.RotationPolicy;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.PropagationRule;
import dev.latchkey.key.rotation.internal.plan.PromotionRule;
import dev.latchkey.store.internal.ApplicationName;
import dev.latchkey.store.internal.UnnamedApplication;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Creates the definitions of keysets from properties. */
final class KeysetDefinitions {

  private static final String JWKS_MODULE = "dev.latchkey.jwks.JwkSetAutoConfiguration";

  private static final String REENCRYPTION_MODULE =
      "dev.latchkey.reencryption.ReencryptionAutoConfiguration";

  private static final Duration SHARED_PROPAGATION = Duration.ofHours(24);

  private final KeysetProperties properties;

  private final Duration refreshInterval;

  private final @Nullable String applicationName;

  private final boolean shared;

  /**
   * @param applicationName {@code spring.application.name}, the owner of the keysets
   * @param shared whether several processes use the store
   */
  KeysetDefinitions(
      KeysetProperties properties,
      Duration refreshInterval,
      @Nullable String applicationName,
      boolean shared) {
    this.properties = properties;
    this.refreshInterval = refreshInterval;
    this.applicationName = applicationName;
    this.shared = shared;
  }

  List<KeysetDefinition> all() {
    List<KeysetDefinition> definitions = unchecked();
    requireServable(properties.servedJwkSets());
    imports(); // refuses invalid ones
    return definitions;
  }

  /** Returns the definitions without a check of imports and JWK sets, which only startup uses. */
  List<KeysetDefinition> unchecked() {
    return properties.keysets().entrySet().stream()
        .map(entry -> definition(entry.getKey(), entry.getValue()))
        .toList();
  }

  Map<String, ImportFrom> imports() {
    Map<String, ImportFrom> imports = new LinkedHashMap<>();
    properties
        .keysets()
        .forEach(
            (name, keyset) -> {
              if (keyset.importFrom() != null
                  || keyset.importKey() != null
                  || keyset.importEncoding() != null
                  || keyset.importPassword() != null
                  || keyset.importAlias() != null
                  || keyset.importKid() != null
                  || !keyset.imported().isEmpty()
                  || keyset.importAssociatedData() != null) {
                ImportFrom.of(
                        "latchkey.keysets." + name,
                        keyset.importFrom(),
                        keyset.importKey(),
                        keyset.importAssociatedData(),
                        keyset.imported(),
                        new KeyOptions(
                            keyset.importEncoding(),
                            keyset.importPassword(),
                            keyset.importAlias(),
                            keyset.importKid(),
                            keyset.importShortSecret(),
                            keyset.importSampleToken()),
                        keyset.access().owns())
                    .ifPresent(from -> imports.put(name, from));
              }
            });
    return imports;
  }

  private static void requireServable(ServedJwkSets served) {
    if (!served.all().isEmpty() && !ClassUtils.isPresent(JWKS_MODULE, null)) {
      throw new LatchkeyException(
          "latchkey.keysets.%s.jwks.path is set, but latchkey-jwks is not on the class path"
              .formatted(served.all().get(0).keyset()),
          "Add the dependency dev.latchkey:latchkey-jwks.");
    }
  }

  private KeysetDefinition definition(String name, KeysetProperties.Keyset keyset) {
    KeysetTemplate template = template(name, keyset);
    KeysetId id = new KeysetId(owner(name, keyset), name);
    PropagationRule rule = rule().withJwksMaxAge(keyset.jwks().maxAge());
    if (keyset.privateKeys() == KeysetProperties.PrivateKeys.KMS) {
      KeysInKms.requirePossible(id, template, keyset.access());
      return own(id, template, keyset, rule).creatingKeysInKms();
    }
    return keyset.access().owns()
        ? own(id, template, keyset, rule)
        : foreign(id, template, keyset, rule);
  }

  private KeysetDefinition own(
      KeysetId id, KeysetTemplate template, KeysetProperties.Keyset keyset, PropagationRule rule) {
    String name = id.name();
    KeysetProperties.KeysetRotation rotation = keyset.rotation();
    Duration propagation = orElse(rotation.propagation(), standardPropagation(rule));
    String prefix = "latchkey.keysets.%s.rotation.".formatted(name);
    RotationPolicy policy =
        RotationPolicy.of(
                prefix,
                rotation.period() != null
                    ? rotation.period()
                    : RotationPolicy.defaultPeriod(template),
                propagation,
                orElse(rotation.emergencyPropagation(), emergencyPropagation()),
                rejectCompromised(name, keyset, template))
            .withMaxOperations(maxOperations(name, rotation, template))
            .withEnd(prefix, rotation.decryptFor(), rotation.destroyAfter());
    requireTimeToNotice(prefix, rotation.destroyAfter());
    rule.check(name, propagation);
    KeysetDefinition definition =
        new KeysetDefinition(
            id, template, policy, keyset.mayBeCreated(), maxStaleness(), keyset.access(), rule);
    if (keyset.reencrypt() != KeysetProperties.Reencrypt.AFTER_ROTATION) {
      return definition;
    }
    requireReencryptable(name, template);
    return definition.reencryptingAfterRotation();
  }

  private static void requireReencryptable(String name, KeysetTemplate template) {
    String setting = "latchkey.keysets.%s.reencrypt is after-rotation".formatted(name);
    if (!template.family().canReencrypt() && template.family() != PrimitiveFamily.PRF) {
      throw new LatchkeyException(
          "%s, but Latchkey cannot re-encrypt outputs of %s".formatted(setting, template.name()),
          "Remove the property. It applies to AEAD, deterministic AEAD, hybrid and PRF keysets.");
    }
    if (!ClassUtils.isPresent(REENCRYPTION_MODULE, null)) {
      throw new LatchkeyException(
          "%s, but latchkey-reencryption is not on the class path".formatted(setting),
          "Add the dependency dev.latchkey:latchkey-reencryption.");
    }
  }

  /** On an embedded store, a destruction can be rehearsed within seconds. */
  private void requireTimeToNotice(String prefix, @Nullable Duration destroyAfter) {
    if (shared
        && destroyAfter != null
        && destroyAfter.compareTo(RotationPolicy.TIME_TO_NOTICE) < 0) {
      throw new LatchkeyException(
          "%sdestroy-after is %s, which is shorter than 7d"
              .formatted(prefix, DurationText.of(destroyAfter)),
          "Use at least 7d: this is the time to notice that a key is still needed.");
    }
  }

  private KeysetDefinition foreign(
      KeysetId id, KeysetTemplate template, KeysetProperties.Keyset keyset, PropagationRule rule) {
    String properties = "latchkey.keysets." + id.name();
    keyset.access().requireSupportedBy(template, properties + ".access");
    String owners = ownersProperty(keyset);
    if (owners != null) {
      throw new LatchkeyException(
          "%1$s.%3$s is set, but %1$s.access is '%2$s'"
              .formatted(properties, keyset.access().name().toLowerCase(Locale.ROOT), owners),
          "Remove %s.%s: only %s, the owner of the keyset, configures it."
              .formatted(properties, owners, id.owner()));
    }
    return KeysetDefinition.foreign(id, template, keyset.access(), maxStaleness(), rule);
  }

  /** A property that is set although only an owner may set it, or null. */
  private static @Nullable String ownersProperty(KeysetProperties.Keyset keyset) {
    if (!keyset.rotation().equals(KeysetProperties.KeysetRotation.UNSET)) {
      return "rotation";
    }
    if (keyset.whenCompromised() != null) {
      return "when-compromised";
    }
    if (keyset.reencrypt() != null) {
      return "reencrypt";
    }
    return keyset.importFrom() != null ? "import-from" : null;
  }

  private @Nullable Duration maxStaleness() {
    return shared ? properties.rotation().maxStaleness() : null;
  }

  private static KeysetTemplate template(String name, KeysetProperties.Keyset keyset) {
    String property = "latchkey.keysets." + name + ".template";
    if (!StringUtils.hasText(keyset.template())) {
      throw new LatchkeyException(
          "%s is not set".formatted(property),
          "Name a Tink key template, such as %s=AES256_GCM.".formatted(property));
    }
    try {
      return KeysetTemplate.of(keyset.template());
    } catch (LatchkeyException ex) {
      throw new LatchkeyException("%s: %s".formatted(property, ex.getMessage()), ex.action(), ex);
    }
  }

  private static boolean rejectCompromised(
      String name, KeysetProperties.Keyset keyset, KeysetTemplate template) {
    boolean standard = RotationPolicy.rejectsCompromised(template);
    WhenCompromised chosen = keyset.whenCompromised();
    if (chosen == null) {
      return standard;
    }
    boolean reject = chosen == WhenCompromised.REJECT;
    if (reject != standard && !RotationPolicy.canRejectCompromised(template)) {
      throw new LatchkeyException(
          "latchkey.keysets.%s.when-compromised is %s, but compromised keys of %s are always %s"
              .formatted(
                  name,
                  chosen.name().toLowerCase(Locale.ROOT),
                  template.name(),
                  standard ? "rejected" : "kept"),
          "Remove the property. It can be set only for AEAD and streaming AEAD keysets.");
    }
    return reject;
  }

  private static @Nullable Long maxOperations(
      String name, KeysetProperties.KeysetRotation rotation, KeysetTemplate template) {
    Long limit = rotation.maxOperations();
    if (limit != null && limit < 2) {
      throw new LatchkeyException(
          "Invalid latchkey.keysets.%s.rotation.max-operations '%s': expected 2 or more"
              .formatted(name, limit),
          "Set it to 2 or more: the keyset rotates at half of it.");
    }
    return limit != null ? limit : RotationPolicy.defaultMaxOperations(template);
  }

  /** A day, or longer if a day is not safe. */
  private Duration standardPropagation(PropagationRule rule) {
    Duration least = rule.least();
    return shared && least.compareTo(SHARED_PROPAGATION) < 0 ? SHARED_PROPAGATION : least;
  }

  private Duration emergencyPropagation() {
    return shared
        ? PromotionRule.emergencyPropagation(refreshInterval, properties.rotation().drain())
        : Duration.ZERO;
  }

  private static Duration orElse(@Nullable Duration chosen, Duration standard) {
    return chosen != null ? chosen : standard;
  }

  private PropagationRule rule() {
    if (!shared) {
      return PropagationRule.SINGLE_PROCESS;
    }
    KeysetProperties.Rotation rotation = properties.rotation();
    return new PropagationRule(
        rotation.maxStaleness(),
        rotation.drain(),
        rotation.clockSkew(),
        (rotation.backupInterval() != null) ? rotation.backupInterval() : Duration.ZERO);
  }

  private String owner(String name, KeysetProperties.Keyset keyset) {
    String named = keyset.owner();
    if (named == null) {
      return applicationName();
    }
    String property = "latchkey.keysets.%s.owner".formatted(name);
    requireOwner(property, named);
    if (keyset.access().owns() && !named.equals(applicationName())) {
      throw new LatchkeyException(
          "%s is '%s', but this application is '%s': only the owner writes a keyset"
              .formatted(property, named, applicationName()),
          "Add latchkey.keysets.%1$s.access=read, or latchkey.keysets.%1$s.access=public for its public half."
              .formatted(name));
    }
    return named;
  }

  private String applicationName() {
    String owner = properties.owner();
    if (owner != null) { // an empty one is not the same as none: the keysets are another owner's
      requireOwner("latchkey.owner", owner);
      return owner;
    }
    if (StringUtils.hasText(applicationName)) {
      return ApplicationName.asOwner(applicationName);
    }
    return UnnamedApplication.owner(shared);
  }

  private static void requireOwner(String property, String owner) {
    try {
      KeysetId.requireOwner(owner);
    } catch (LatchkeyException ex) {
      throw new LatchkeyException(property + ": " + ex.getMessage(), ex.action(), ex);
    }
  }
}
