package dev.latchkey.sealed.internal;

import static dev.latchkey.property.internal.StoreChoice.VAULT;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.UserPaths;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.property.internal.CredentialFile;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.MasterKeyProperty;
import dev.latchkey.property.internal.MasterKeyText;
import dev.latchkey.property.internal.MissingSettingException;
import dev.latchkey.property.internal.StoreChoice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.PlaceholderResolutionException;
import org.springframework.util.StringUtils;

/**
 * Reads the location of the sealed file, and the master keys, from an environment. Every
 * application asks for the location, so that question loads no cryptography.
 */
@AccessesKeyMaterial
public final class SealedSettings {

  public static final String FILE = StoreChoice.SEALED_FILE;

  public static final String KEY_FILE = "latchkey.master-key-file";

  public static final String VARIABLE = "LATCHKEY_MASTER_KEY";

  /** The value of {@code latchkey.kms.type}. */
  public static final String KMS = "master-key";

  private static final String KEY_PROPERTY = "latchkey.master-key";

  private SealedSettings() {}

  /** The location of the sealed file, with {@code classpath:} or {@code file:}. */
  public static Optional<String> location(Environment environment) {
    Optional<String> location = path(FILE, environment);
    if (location.filter(it -> !it.matches("(classpath|file):.+")).isPresent()) {
      throw new LatchkeyException(
          EffectiveProperty.withOrigin("Invalid " + FILE, FILE, environment)
              + ": expected 'classpath:' or 'file:' and a path",
          "For src/main/resources/prod.sealed, write %s=classpath:prod.sealed.".formatted(FILE));
    }
    return location;
  }

  /** Whether a sealed file answers {@code vault@}. A test in memory needs neither file nor key. */
  public static boolean answers(Environment environment) {
    return text(FILE, environment).isPresent() && !StoreChoice.isInMemory(environment);
  }

  /** Refuses an environment in which both the sealed file and Vault could answer references. */
  public static void requireNoVault(Environment environment) {
    if (answers(environment) && text(VAULT, environment).isPresent()) {
      throw bothSet(
          EffectiveProperty.withOrigin(FILE, FILE, environment),
          EffectiveProperty.withOrigin(addressIn(environment), VAULT, environment),
          "Only one of them can answer vault@ references. To move to Vault, run `latchkey secret copy --from sealed --to vault`, and remove %s. Otherwise, remove %s."
              .formatted(FILE, VAULT));
    }
  }

  /** Names the address, which counts as set even if its variable is not. */
  private static String addressIn(Environment environment) {
    try {
      environment.getProperty(VAULT);
      return VAULT;
    } catch (PlaceholderResolutionException ex) {
      return "%s=${%s}".formatted(VAULT, ex.getPlaceholder());
    }
  }

  /** Whether this machine was given keys. The key file of a server is usually absent elsewhere. */
  public static boolean hasKeys(Environment environment, Path workingDirectory) {
    return variable(environment).isPresent()
        || keyFile(environment, workingDirectory).filter(Files::exists).isPresent();
  }

  public static MasterKeys keys(Environment environment) {
    return keys(environment, Path.of("").toAbsolutePath());
  }

  /** Reads the keys from the file or the variable; none if neither is set. */
  public static MasterKeys keys(Environment environment, Path workingDirectory) {
    Optional<String> variable = variable(environment);
    Optional<Path> file = keyFile(environment, workingDirectory);
    if (variable.isPresent() && file.isPresent()) {
      throw bothSet(
          EffectiveProperty.withOrigin(KEY_FILE, KEY_FILE, environment),
          "the environment variable " + VARIABLE,
          "Remove one of them, preferably the variable. Either can hold several keys, separated by commas.");
    }
    return file.map(SealedSettings::read)
        .or(() -> variable.map(text -> MasterKeys.parse(text, "the variable " + VARIABLE)))
        .orElse(MasterKeys.NONE);
  }

  private static MasterKeys read(Path file) {
    try {
      return MasterKeys.parse(new CredentialFile(file, "master key").read(), "the file " + file);
    } catch (IOException ex) {
      String finding = Files.notExists(file) ? "does not exist" : "cannot be read";
      throw new MissingSettingException(
          "The master key file %s %s"
              .formatted(file, Files.isDirectory(file) ? "is a directory" : finding),
          "Mount the key there as a file that this user may read, or correct %s."
              .formatted(KEY_FILE));
    }
  }

  private static Optional<Path> keyFile(Environment environment, Path workingDirectory) {
    return path(KEY_FILE, environment).map(path -> UserPaths.in(workingDirectory, path));
  }

  /** Refuses the key as a property, which would end up in Git or in the list of processes. */
  private static Optional<String> variable(Environment environment) {
    Optional<Object> found = Optional.empty();
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      Optional<ConfigurationProperty> property =
          Optional.ofNullable(
              source.getConfigurationProperty(ConfigurationPropertyName.of(KEY_PROPERTY)));
      if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource variables) {
        found =
            found
                .or(() -> Optional.ofNullable(variables.getProperty(VARIABLE)))
                .or(() -> property.map(ConfigurationProperty::getValue));
      } else if (property.isPresent()
          && !MasterKeyProperty.isOnlyListed(property.get().getName(), source, environment)) {
        throw new LatchkeyException(
            EffectiveProperty.withOrigin(
                KEY_PROPERTY + " must not be a property", property.get().getOrigin()),
            "Remove it. " + MasterKeyText.WHERE_IT_BELONGS);
      }
    }
    return found.map(Object::toString).filter(StringUtils::hasText);
  }

  /** Messages show paths, so a key in place of a path is refused first. */
  private static Optional<String> path(String property, Environment environment) {
    Optional<String> path = text(property, environment);
    if (path.filter(MasterKeyText::mayBeIn).isPresent()) {
      throw new LatchkeyException(
          EffectiveProperty.withOrigin(
              property + " contains a master key instead of a path", property, environment),
          MasterKeyText.WHERE_IT_BELONGS);
    }
    return path;
  }

  private static Optional<String> text(String property, Environment environment) {
    return Optional.ofNullable(Binder.get(environment).bind(property, String.class).orElse(null))
        .filter(StringUtils::hasText)
        .map(String::strip);
  }

  private static LatchkeyException bothSet(String one, String other, String fix) {
    return new LatchkeyException("Both %s and %s are set".formatted(one, other), fix);
  }
}
