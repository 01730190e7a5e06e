package dev.latchkey.env.internal.raw;

import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.text.SecretTexts;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.MasterKeyText;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ObjectUtils;
import org.springframework.util.StringUtils;

/**
 * Determines which properties are masked since they contain a secret: those that resolve to a
 * reference, directly or transitively, and the credentials that Latchkey itself authenticates with.
 */
public final class SecretProperties {

  /** Its credentials are masked, also for the server or HSM that a keyset is imported from. */
  private static final Pattern LOGIN =
      Pattern.compile("latchkey(keysets\\w*import(ed)?)?(vault|kmspkcs11)");

  private static final Pattern OF_IMPORTED_KEY =
      Pattern.compile("latchkeykeysets\\w*import(password|sampletoken)");

  private static final List<String> CREDENTIALS =
      List.of(
          "token",
          "secretid",
          "password",
          "passphrase",
          "secret",
          "jwt",
          "privatekey",
          "encodedkey",
          "nonce",
          "pin");

  private final ConfigurableEnvironment environment;
  private final RawProperties properties;
  private final Predicate<String> gaveOut;
  private final Predicate<String> mayHold;

  /**
   * @param gaveOut whether a text is or contains a secret that was resolved before
   * @param mayHold the same, but also for secrets so short that it may be a coincidence
   */
  public SecretProperties(
      ConfigurableEnvironment environment, Predicate<String> gaveOut, Predicate<String> mayHold) {
    this.environment = environment;
    this.properties = new RawProperties(environment);
    this.gaveOut = gaveOut;
    this.mayHold = mayHold;
  }

  /** Returns whether a property is masked since it contains a secret. */
  public boolean contain(@Nullable PropertySource<?> source, String name, @Nullable Object value) {
    PropertySource<?> raw = source != null ? JasyptWrappers.unwrap(source) : null;
    return isCredential(name)
        || value instanceof CharSequence text && isSecretText(text.toString())
        || raw instanceof ImportedPropertySource
        || showsCredential(value, raw == null ? null : raw.getProperty(name))
        || raw != null && leadsToSecret(raw.getProperty(name))
        || isSecret(ConfigurationPropertyName.adapt(name, '.'))
        || value != null && mayHold.test(value.toString()) && isSecretInAnySpelling(name);
  }

  /** Returns whether a property is masked since it, or one of its parents, resolves to a secret. */
  boolean contain(ConfigurationPropertyName name) {
    return isSecret(name) || isSecretInAnySpelling(name.toString());
  }

  /** Returns whether a list, map or object is masked since it contains a secret. */
  boolean containBelow(ConfigurationPropertyName name) {
    String plain = plain(name.toString());
    return anyIsSecret(each -> each.startsWith(plain));
  }

  /** Returns whether a value that was bound below a name is masked since it may show a secret. */
  boolean mayBeIn(ConfigurationPropertyName name, @Nullable Object bound) {
    return mayHold.test(ObjectUtils.nullSafeToString(bound)) && containBelow(name);
  }

  /** Returns the text of a property, including its secrets. */
  String textOf(ConfigurationProperty property) {
    return environment.resolvePlaceholders(property.getValue().toString());
  }

  private boolean isSecret(ConfigurationPropertyName name) {
    for (ConfigurationPropertyName each = name; !each.isEmpty(); each = each.getParent()) {
      if (EffectiveProperty.find(each, properties.relaxed())
          .filter(property -> isImported(property) || leadsToSecret(property.getValue()))
          .isPresent()) {
        return true;
      }
    }
    return false;
  }

  /**
   * Compares names without brackets, dashes and case: endpoints and validation do not spell the key
   * of a map as its property does, as in {@code app.clients[Order-Data].password}.
   */
  private boolean isSecretInAnySpelling(String name) {
    return anyIsSecret(plain(name)::startsWith);
  }

  private boolean anyIsSecret(Predicate<String> plainName) {
    for (ConfigurationPropertySource source : properties.relaxed()) {
      if (source instanceof IterableConfigurationPropertySource names
          && names.stream()
              .filter(each -> plainName.test(plain(each.toString())))
              .map(source::getConfigurationProperty)
              .anyMatch(
                  property ->
                      property != null
                          && (isImported(property) || leadsToSecret(property.getValue())))) {
        return true;
      }
    }
    return false;
  }

  /** Ends with a dot, so that a name starts with those of its parents only. */
  private static String plain(String name) {
    return (name + ".")
        .replaceAll("[^A-Za-z0-9.\\[\\]]", "")
        .replaceAll("[.\\[\\]]+", ".")
        .toLowerCase(Locale.ROOT);
  }

  private static boolean isImported(ConfigurationProperty property) {
    return property.getSource() != null
        && property.getSource().getUnderlyingSource() instanceof ImportedPropertySource;
  }

  private boolean leadsToSecret(@Nullable Object raw) {
    return raw instanceof CharSequence text && properties.mayLeadToSecret(text.toString());
  }

  /** Returns whether text is a secret, or sets a credential as a command line or JSON does. */
  private boolean isSecretText(String text) {
    return LOGIN.matcher(bare(text)).find() || MasterKeyText.mayBeIn(text) || gaveOut.test(text);
  }

  /**
   * Returns whether a property repeats a credential, as the variable behind its placeholder does.
   *
   * @param raw the value before jasypt decrypts it
   */
  private boolean showsCredential(@Nullable Object value, @Nullable Object raw) {
    List<String> texts =
        Stream.of(value, raw).filter(Objects::nonNull).map(it -> it.toString().strip()).toList();
    return StreamSupport.stream(properties.spliterator(), false)
        .flatMap(this::credentialsIn)
        .anyMatch(secret -> texts.stream().anyMatch(text -> SecretTexts.shows(text, secret)));
  }

  /** Runs for each value of an endpoint, so a cheap test of the name comes first. */
  private Stream<String> credentialsIn(PropertySource<?> source) {
    return Stream.of(
            source instanceof EnumerablePropertySource<?> all
                ? all.getPropertyNames()
                : new String[0])
        .filter(name -> StringUtils.startsWithIgnoreCase(name, "latchkey") && isCredential(name))
        .flatMap(name -> Stream.ofNullable(source.getProperty(name)))
        .map(text -> properties.resolveWithoutLookups(text.toString()).strip())
        .filter(text -> !text.isEmpty());
  }

  private static boolean isCredential(String name) {
    String bare = bare(name);
    return bare.equals("latchkeymasterkey")
        || OF_IMPORTED_KEY.matcher(bare).matches()
        || (LOGIN.matcher(bare).lookingAt() && CREDENTIALS.stream().anyMatch(bare::endsWith));
  }

  /** Returns the form that all spellings of a name have in common. */
  private static String bare(String name) {
    return name.replaceAll("[^A-Za-z0-9]", "").toLowerCase(Locale.ROOT);
  }
}
