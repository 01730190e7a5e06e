package dev.latchkey.env.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.imports.ImportedFields;
import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.imports.SecretConfigDataResource;
import dev.latchkey.env.internal.imports.SecretImport;
import dev.latchkey.env.internal.text.NearReferences;
import dev.latchkey.env.internal.text.Placeholders;
import dev.latchkey.env.internal.text.SecretLookupException;
import dev.latchkey.env.internal.text.SecretLookupException.Place;
import dev.latchkey.env.internal.text.SecretTexts;
import dev.latchkey.secret.AbsentSecretException;
import dev.latchkey.secret.LookupStatus;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.PropertySource;

/**
 * Resolves the references in the properties of one application: to an override, to the text that
 * {@link StartupReader} reads, or to a fallback.
 *
 * <p>During ahead-of-time processing, a reference resolves to itself, so that the generated code
 * still refers to the secret at run time.
 */
public final class PropertyLookups implements ImportedFields {

  /** Name of the bean that resolves the references of a context. */
  public static final String BEAN_NAME = "latchkeyPropertyLookups";

  private final StartupReader reader;

  private final SecretTexts secrets = new SecretTexts();

  private final Fallbacks fallbacks = new Fallbacks();

  private volatile boolean parsedTwice;

  /**
   * @param sources opens the source of a prefix; called once for each, for its first lookup
   */
  public PropertyLookups(
      ConfigurableEnvironment environment, Function<String, SecretSource> sources) {
    this.reader = new StartupReader(environment, sources);
  }

  /** Rejects references in an environment whose configuration files are not known yet. */
  public static void refuseIn(ConfigurableEnvironment environment) {
    new ReferencePropertySource(new Object(), PropertyLookups::refuse).addTo(environment);
  }

  private static String refuse(String name) {
    throw new LatchkeyException(
        "'%s' is requested before configuration files and profiles are known".formatted(name),
        "spring.config.* and spring.profiles.* cannot contain references, because these files may"
            + " configure the store. Set a literal value, for example with an environment"
            + " variable.");
  }

  /** Returns what resolves references in an environment, if anything does. */
  public static Optional<PropertyLookups> in(ConfigurableEnvironment environment) {
    PropertySource<?> references = environment.getPropertySources().get(RawProperties.REFERENCES);
    return references != null && references.getSource() instanceof PropertyLookups lookups
        ? Optional.of(lookups)
        : Optional.empty();
  }

  /** Resolves references and imports from now on, after all other property sources. */
  public void answerIn(ConfigurableEnvironment environment) {
    new ReferencePropertySource(this, this::answer).addTo(environment);
    new RawProperties(environment).imports().forEach(each -> each.answerWith(this));
  }

  StartupReader reader() {
    return reader;
  }

  SecretTexts secrets() {
    return secrets;
  }

  /** Notes that text in annotations is parsed again after its placeholders are resolved. */
  void textIsParsedTwice() {
    parsedTwice = true;
  }

  /**
   * Called before a text that is not in the environment is resolved.
   *
   * @throws LatchkeyException if a secret would become part of a property name, or a reference is
   *     mistyped
   */
  void resolves(String text) {
    NearReferences.refuse(text, Place.OUTSIDE_PROPERTIES);
    reader.properties().refuseMisuse(text, Place.OUTSIDE_PROPERTIES);
    secrets.startResolving(text);
    fallbacks.noteIn(text, reader.properties());
  }

  /**
   * Returns the text for a placeholder's name, quoted so that Spring parses nothing in it.
   *
   * @return null if a fallback applies, or the name still includes the fallback: Spring requests
   *     the whole text first
   * @throws LatchkeyException if the reference cannot be resolved and has no fallback
   */
  @Nullable String answer(String name) {
    if (StartupReader.isAheadOfTime()) {
      return Placeholders.quote("${" + name + "}");
    }
    int separator = Placeholders.separator(name);
    if (separator >= 0) {
      fallbacks.announce(name.substring(0, separator));
      return null;
    }
    boolean hasFallback = fallbacks.wasAnnounced(name);
    RawProperties properties = reader.properties();
    try {
      SecretReference reference = SecretReference.parse(name);
      String override = properties.override(reference);
      return override != null ? override : quote(reader.get(reference));
    } catch (AbsentSecretException absent) {
      ReferenceUses uses = ReferenceUses.in(properties);
      List<ReferenceUse> all = uses.all();
      fallbacks.noteIn(all, properties);
      if (hasFallback || fallbacks.isNestedIn(all, name)) {
        return null;
      }
      return quote(
          reader.get(
              properties
                  .insteadOf(SecretReference.parse(name))
                  .orElseThrow(() -> failureOf(name, uses, absent))));
    } catch (SecretLookupException failure) {
      throw failure;
    } catch (LatchkeyException failure) {
      throw failureOf(name, ReferenceUses.in(properties), failure);
    }
  }

  /**
   * Properties and annotations are checked for secrets in names. A text that the application passes
   * to the environment itself is not, and a failure would show what Spring has made of it.
   */
  private SecretLookupException failureOf(
      String name, ReferenceUses uses, LatchkeyException cause) {
    SecretLookupException failure = uses.failureOf(name, cause);
    return failure.failures().get(0).property() == null && secrets.mayHaveFormed(name)
        ? RawProperties.secretInName("${...}", Place.OUTSIDE_PROPERTIES)
        : failure;
  }

  /** Returns the quoted text of an imported property, or null if the import does not have it. */
  @Override
  public @Nullable String imported(SecretConfigDataResource resource, String name) {
    Imports.Text text = reader.imported(resource.imported()).get(name);
    if (text == null) {
      return null;
    }
    return text.isSecret() ? quote(text.text()) : text.text();
  }

  /** Returns the names of all properties of an import. */
  @Override
  public Set<String> importedNames(SecretConfigDataResource resource) {
    return reader.imported(resource.imported()).keySet();
  }

  /** Returns whether a text is or contains a secret that was resolved before. */
  public boolean gaveOut(String text) {
    return secrets.areIn(text);
  }

  /** As {@link #gaveOut}, but also for secrets so short that it may be a coincidence. */
  public boolean mayHaveGivenOut(String text) {
    return secrets.mayBeIn(text);
  }

  /** Returns what a property looked up, directly or through other properties. Reads nothing. */
  public List<LookupStatus> status(String property) {
    RawProperties properties = reader.properties();
    return properties.references("${" + property + "}").stream()
        .map(each -> SecretReference.parse(properties.resolve(each)))
        .flatMap(each -> reader.status(property, each).stream())
        .toList();
  }

  /** Returns what the application looked up in properties, imports and annotations. */
  public List<LookupStatus> status() {
    RawProperties properties = reader.properties();
    List<LookupStatus> status = new ArrayList<>();
    for (ImportedPropertySource source : properties.imports()) {
      SecretImport imported = source.getSource().imported();
      reader.status(imported.prefix() + "*", imported.path()).ifPresent(status::add);
    }
    Set<SecretReference> annotated = new LinkedHashSet<>(reader.resolved());
    for (ReferenceUse use : ReferenceUses.in(properties).all()) {
      SecretReference reference = use.parsed();
      if (reference != null) {
        annotated.remove(reference);
        reader.status(use.property(), reference).ifPresent(status::add);
      }
    }
    for (SecretReference reference : annotated) {
      reader.status("(annotation)", reference).ifPresent(status::add);
    }
    return List.copyOf(status);
  }

  /** Returns the references that startup resolved so far, as in {@code @Value}. Reads nothing. */
  public List<SecretReference> resolvedAtStartup() {
    return reader.resolved();
  }

  private String quote(String text) {
    String quoted = Placeholders.quote(text);
    if (!quoted.equals(text) && (parsedTwice || !Placeholders.canBeQuoted())) {
      throw new LatchkeyException(
          "The secret contains '${', which would be parsed as a placeholder here",
          "Use a single PropertySourcesPlaceholderConfigurer and Spring's default escape character"
              + " (backslash), or a secret without '${'.");
    }
    secrets.givenOut(text);
    return quoted;
  }
}
