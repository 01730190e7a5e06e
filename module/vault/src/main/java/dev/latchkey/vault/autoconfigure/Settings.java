package dev.latchkey.vault.autoconfigure;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.MissingSettingException;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.vault.internal.client.VaultSettings;
import dev.latchkey.vault.internal.shell.VaultRoute;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.ssl.JksSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PemSslBundleProperties;
import org.springframework.boot.autoconfigure.ssl.PropertiesSslBundle;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.StringUtils;

/** Reads the settings of the connection from the application's properties. */
final class Settings {

  private static final Duration DEFAULT_MAX_STALENESS = Duration.ofHours(12);
  private static final Duration DEFAULT_REFRESH_INTERVAL = Duration.ofSeconds(60);

  private static final Duration LONGEST_PROOF_INTERVAL = Duration.ofMinutes(10);
  private static final Duration LONGEST_PROOF_RETRY = Duration.ofSeconds(30);

  private Settings() {}

  /**
   * @param requiredBy the property that requires a server
   */
  static VaultSettings of(
      LatchkeyVaultProperties properties,
      String requiredBy,
      VaultRoute route,
      ConfigurableEnvironment environment) {
    if ("".equals(address(environment))) {
      throw new MissingSettingException(
          EffectiveProperty.withOrigin(
              "latchkey.vault.uri is set, but empty", StoreChoice.VAULT, environment),
          "Set the variable that it refers to. To use the embedded store instead, set"
              + " latchkey.store.type=file.");
    }
    if (!StringUtils.hasText(properties.uri())) {
      throw new MissingSettingException(
          "latchkey.vault.uri is not set, but %s requires it".formatted(requiredBy),
          "Set it to the server's address, such as https://vault.example.org:8200.");
    }
    Duration maxStaleness =
        duration("latchkey.rotation.max-staleness", DEFAULT_MAX_STALENESS, environment);
    Duration refreshInterval =
        duration("latchkey.refresh.interval", DEFAULT_REFRESH_INTERVAL, environment);
    VaultSettings settings =
        new VaultSettings(
            properties.uri(),
            properties.allowPlainHttp(),
            StringUtils.hasText(properties.namespace()) ? properties.namespace() : null,
            null,
            properties.connectTimeout(),
            properties.readTimeout(),
            proofInterval(maxStaleness),
            proofRetry(refreshInterval),
            properties.retry().policy());
    return route.choose(
        settings, () -> Optional.ofNullable(sslBundle(properties.ssl().bundle(), environment)));
  }

  /** Also finds a missing variable that the address refers to through other properties. */
  private static @Nullable String address(ConfigurableEnvironment environment) {
    try {
      return environment.getProperty(StoreChoice.VAULT);
    } catch (PlaceholderResolutionException ex) {
      throw new MissingSettingException(
          EffectiveProperty.withOrigin(
              "latchkey.vault.uri refers to ${%s}, which is not set".formatted(ex.getPlaceholder()),
              StoreChoice.VAULT,
              environment),
          "Set it, for example as an environment variable.");
    }
  }

  private static Duration duration(
      String property, Duration defaultValue, ConfigurableEnvironment environment) {
    return Binder.get(environment).bind(property, Duration.class).orElse(defaultValue);
  }

  /** A fraction of the time after which an instance becomes stale. */
  private static Duration proofInterval(Duration maxStaleness) {
    return Collections.min(List.of(maxStaleness.dividedBy(8), LONGEST_PROOF_INTERVAL));
  }

  /** Short enough for a new proof at the next refresh after an outage, whatever its jitter. */
  private static Duration proofRetry(Duration refreshInterval) {
    return Collections.min(List.of(refreshInterval.dividedBy(2), LONGEST_PROOF_RETRY));
  }

  /** Created from its properties, because lookups need the bundle before any bean exists. */
  private static @Nullable SslBundle sslBundle(
      @Nullable String name, ConfigurableEnvironment environment) {
    if (!StringUtils.hasText(name)) {
      return null;
    }
    Binder binder = Binder.get(environment);
    BindResult<PemSslBundleProperties> pem =
        binder.bind(
            ConfigurationPropertyName.adapt("spring.ssl.bundle.pem." + name, '.'),
            Bindable.of(PemSslBundleProperties.class));
    BindResult<JksSslBundleProperties> jks =
        binder.bind(
            ConfigurationPropertyName.adapt("spring.ssl.bundle.jks." + name, '.'),
            Bindable.of(JksSslBundleProperties.class));
    if (pem.isBound()) {
      return loaded(name, () -> PropertiesSslBundle.get(pem.get(), new PemFiles()));
    }
    if (jks.isBound()) {
      return loaded(name, () -> PropertiesSslBundle.get(jks.get()));
    }
    throw new LatchkeyException(
        "Invalid latchkey.vault.ssl.bundle '%s': there is no such SSL bundle".formatted(name),
        ("Define it, such as"
                + " spring.ssl.bundle.pem.%s.truststore.certificate=file:/etc/ssl/vault.pem, or"
                + " correct the name.")
            .formatted(name));
  }

  /** A bundle reads its files on first use. Using it here allows an error to name the bundle. */
  private static SslBundle loaded(String name, Supplier<SslBundle> source) {
    try {
      SslBundle bundle = source.get();
      bundle.createSslContext();
      return bundle;
    } catch (RuntimeException ex) {
      throw new LatchkeyException(
          "Cannot load the SSL bundle '%s' of latchkey.vault.ssl.bundle: %s"
              .formatted(name, NestedExceptionUtils.getMostSpecificCause(ex).getMessage()),
          "Check its files and passwords under spring.ssl.bundle.",
          ex);
    }
  }
}
