package dev.latchkey.command.internal;

import static dev.latchkey.property.internal.StoreChoice.KMS;
import static dev.latchkey.property.internal.StoreChoice.STORE;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.check.internal.FirstKeys;
import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.property.internal.Modules;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.KmsProvider;
import dev.latchkey.store.StoreProvider;
import dev.latchkey.store.internal.UnansweredReferences;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.util.ClassUtils;

/**
 * Finds the store, the KMS and the sources that only the application has: in its own code, or in a
 * module that the command lacks. Any other unknown name remains an error.
 *
 * @param resources those of the application and its libraries
 */
public record MissingProviders(ApplicationResources resources) {

  /** The type of a store or a KMS that opens nothing until it is used. */
  static final String STAND_IN = "bean";

  private static final String REPLACED = "latchkey-command.missing-provider";

  /** The properties with which everything opens but the missing store and KMS. */
  Map<String, Object> standIns(ConfigurableEnvironment environment) {
    Map<String, Object> values = new HashMap<>();
    String store = StoreChoice.in(environment).named();
    String kms = StoreChoice.in(environment).kms();
    if (lacks("latchkey.kms.", kms, KmsProvider.class, KmsProvider::type)) {
      values.putAll(Map.of(KMS, STAND_IN, REPLACED, KMS + "=" + kms));
    }
    if (lacks("latchkey.store.", store, StoreProvider.class, StoreProvider::type)) {
      values.putAll(Map.of(STORE, STAND_IN, REPLACED, STORE + "=" + store));
    }
    return values;
  }

  /** Gives the substitute for a store a KMS, since the missing store may have a default. */
  static ConfigurableEnvironment openable(ConfigurableEnvironment environment) {
    return Environments.text(STORE, environment).equals(STAND_IN)
        ? Environments.overridden(environment, Map.of(KMS, STAND_IN))
        : environment;
  }

  /** The setting that has a substitute, such as {@code latchkey.kms.type=pkcs11}. */
  public static Optional<String> replacedIn(ConfigurableEnvironment environment) {
    return Optional.ofNullable(environment.getProperty(REPLACED));
  }

  /** Returns the lines for the application's own store, even if that has a substitute. */
  public static FirstKeys firstKeysIn(ConfigurableEnvironment environment) {
    return replacedIn(environment)
        .filter(it -> it.startsWith(STORE + "="))
        .map(it -> new FirstKeys(it.substring(STORE.length() + 1), environment))
        .orElseGet(() -> FirstKeys.in(environment));
  }

  /** Whether no source answers a prefix here, though the application may have one. */
  public boolean lacks(SecretSource source) {
    return source instanceof UnansweredReferences
        && (Modules.of(source.prefix() + "@").isPresent() || registers(SecretSource.class));
  }

  private <T> boolean lacks(String group, String type, Class<T> port, Function<T, String> typeOf) {
    if (type.isEmpty() || type.equals(STAND_IN)) {
      return !type.isEmpty();
    }
    return SpringFactoriesLoader.loadFactories(port, ClassUtils.getDefaultClassLoader()).stream()
            .map(typeOf)
            .noneMatch(type::equals)
        && (Modules.of(group + type).isPresent() || registers(port));
  }

  private boolean registers(Class<?> port) {
    return resources.modules().anyMatch(each -> registers(port, each));
  }

  private static boolean registers(Class<?> port, Path module) {
    Path factories = module.resolve("src/main/resources/META-INF/spring.factories");
    try {
      return Files.exists(factories)
          && new String(FileLimit.read(factories), ISO_8859_1).contains(port.getName());
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }
}
