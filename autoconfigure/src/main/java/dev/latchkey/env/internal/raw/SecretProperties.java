package dev.latchkey.env.internal.raw;

import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.text.SecretTexts;
import dev.latchkey.property.internal.MasterKeyText;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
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

  /** A constant, because the snapshot remembers the names that it selects. */
  private static final Predicate<String> OWN_CREDENTIAL =
      name -> StringUtils.startsWithIgnoreCase(name, "latchkey") && isCredential(name);

  private final ConfigurableEnvironment environment;
  private final Predicate<String> gaveOut;
  private final Predicate<String> mayHold;
  private final RawProperties properties;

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

  /**
   * Returns whether a property is masked since it contains a secret. An endpoint asks this for each
   * value, so the names of all properties are listed again only if a source is another one or has
   * another size, or after {@link #checkNames}.
   */
  public boolean contain(@Nullable PropertySource<?> source, String name, @Nullable Object value) {
    PropertySource<?> raw = source != null ? JasyptWrappers.unwrap(source) : null;
    if (raw instanceof ImportedPropertySource
        || isCredential(name)
        || value instanceof CharSequence text && isSecretText(text.toString())) {
      return true;
    }
    PropertySnapshot names = properties.recentSnapshot();
    Object written = raw == null ? null : raw.getProperty(name);
    return showsCredential(names, value, written)
        || leadsToSecret(names, written)
        || isSecret(names, ConfigurationPropertyName.adapt(name, '.'))
        || value != null
            && mayHold.test(value.toString())
            && anyIsSecret(names, names.atOrAbove(name));
  }

  /** Notices every change to the names of a source, also one that keeps their number. */
  public void checkNames() {
    properties.snapshot();
  }

  /** Returns whether a property is masked since it, or one of its parents, resolves to a secret. */
  boolean contain(ConfigurationPropertyName name) {
    PropertySnapshot names = properties.snapshot();
    return isSecret(names, name) || anyIsSecret(names, names.atOrAbove(name.toString()));
  }

  /** Returns whether a list, map or object is masked since it contains a secret. */
  boolean containBelow(ConfigurationPropertyName name) {
    PropertySnapshot names = properties.snapshot();
    return anyIsSecret(names, names.atOrBelow(name.toString()));
  }

  /** Returns whether a value that was bound below a name is masked since it may show a secret. */
  boolean mayBeIn(ConfigurationPropertyName name, @Nullable Object bound) {
    return mayHold.test(ObjectUtils.nullSafeToString(bound)) && containBelow(name);
  }

  /** Returns the text of a property, including its secrets. */
  String textOf(ConfigurationProperty property) {
    return environment.resolvePlaceholders(property.getValue().toString());
  }

  private static boolean isSecret(PropertySnapshot names, ConfigurationPropertyName name) {
    return isSecret(names, names.find(name))
        || names.parentsOf(name).stream().anyMatch(each -> isSecret(names, names.find(each)));
  }

  private static boolean isSecret(
      PropertySnapshot names, @Nullable ConfigurationProperty property) {
    return property != null && (isImported(property) || leadsToSecret(names, property.getValue()));
  }

  private static boolean anyIsSecret(
      PropertySnapshot names, Stream<PropertySnapshot.RelaxedEntry> entries) {
    return entries.anyMatch(
        each -> isSecret(names, each.source().getConfigurationProperty(each.name())));
  }

  private static boolean isImported(ConfigurationProperty property) {
    return property.getSource() != null
        && property.getSource().getUnderlyingSource() instanceof ImportedPropertySource;
  }

  private static boolean leadsToSecret(PropertySnapshot names, @Nullable Object raw) {
    return raw instanceof CharSequence text && names.properties().mayLeadToSecret(text.toString());
  }

  /** Returns whether text is a secret, or sets a credential as a command line or JSON does. */
  private boolean isSecretText(String text) {
    String bare = Spellings.bare(text);
    return (bare.contains("latchkey") && LOGIN.matcher(bare).find())
        || MasterKeyText.mayBeIn(text)
        || gaveOut.test(text);
  }

  /**
   * Returns whether a property repeats a credential, as the variable behind its placeholder does.
   *
   * @param raw the value before jasypt decrypts it
   */
  private static boolean showsCredential(
      PropertySnapshot names, @Nullable Object value, @Nullable Object raw) {
    for (PropertySnapshot.Entry credential : names.select(OWN_CREDENTIAL)) {
      String text = Objects.toString(credential.source().getProperty(credential.name()), "");
      String secret = names.properties().resolveWithoutLookups(text).strip();
      if (!secret.isEmpty() && (shows(value, secret) || shows(raw, secret))) {
        return true;
      }
    }
    return false;
  }

  private static boolean shows(@Nullable Object value, String secret) {
    return value != null && SecretTexts.shows(value.toString().strip(), secret);
  }

  private static boolean isCredential(String name) {
    String bare = Spellings.bare(name);
    if (!bare.startsWith("latchkey")) {
      return false;
    }
    return bare.equals("latchkeymasterkey")
        || OF_IMPORTED_KEY.matcher(bare).matches()
        || (LOGIN.matcher(bare).lookingAt() && CREDENTIALS.stream().anyMatch(bare::endsWith));
  }
}
