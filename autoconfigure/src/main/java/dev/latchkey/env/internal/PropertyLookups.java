package dev.latchkey.env.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.imports.ImportedFields;
import dev.latchkey.env.internal.imports.ImportedPropertySource;
import dev.latchkey.env.internal.imports.SecretConfigDataResource;
import dev.latchkey.env.internal.imports.SecretImport;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * Resolves the references in the properties of one application.
 *
 * <p>Until the application context refreshes, each reference is looked up on demand, because
 * property sources may still be added. From then on, all references are read together in the
 * background. The first requested reference waits for them, and so does the refresh once the
 * environment is complete, before beans are created.
 *
 * <p>Ahead-of-time processing reads nothing: a reference resolves to itself, so that the generated
 * code still refers to the secret at run time.
 */
public final class PropertyLookups implements ImportedFields {

  /** Name of the bean that resolves the references of a context. */
  public static final String BEAN_NAME = "latchkeyPropertyLookups";

  /** Name of the property source that marks the environment of a test slice. */
  public static final String TEST_SLICE = "latchkeyTestSlice";

  private static final String SERVER = "latchkey.vault.uri";

  private static final int GENERATED_LENGTH = 32;

  private final LazyLookups lookups;
  private final SecretTexts secrets = new SecretTexts();
  private final Fallbacks fallbacks = new Fallbacks();
  private final Imports imports = new Imports();
  private final StartupReferences resolved = new StartupReferences();

  /** Whether the current thread is reading: imports cannot configure how to read. */
  private final ThreadLocal<Boolean> importsClosed = ThreadLocal.withInitial(() -> false);

  private volatile ConfigurableEnvironment environment;
  private volatile boolean refreshing;
  private volatile boolean complete;
  private volatile boolean parsedTwice;
  private volatile @Nullable LatchkeyException failure;
  private boolean allRead;

  /**
   * @param sources opens the source of a prefix; called once for each, for its first lookup
   */
  public PropertyLookups(
      ConfigurableEnvironment environment, Function<String, SecretSource> sources) {
    this.environment = environment;
    this.lookups = new LazyLookups(sources);
  }

  /** Rejects references in an environment whose configuration files are not known yet. */
  public static void refuseIn(ConfigurableEnvironment environment) {
    putLast(environment, new TooEarlyPropertySource());
  }

  /** Returns what resolves references in an environment, if anything does. */
  public static Optional<PropertyLookups> in(ConfigurableEnvironment environment) {
    return environment.getPropertySources().get(RawProperties.REFERENCES)
            instanceof ReferencePropertySource references
        ? Optional.of(references.getSource())
        : Optional.empty();
  }

  /** Resolves references and imports from now on. */
  public void answerIn(ConfigurableEnvironment environment) {
    putLast(environment, new ReferencePropertySource(this));
    new RawProperties(environment).imports().forEach(each -> each.answerWith(this));
  }

  /**
   * Participates in the refresh of the application context, which may use a new environment.
   *
   * @return what has to run before beans are created
   */
  public BeanDefinitionRegistryPostProcessor takePartIn(ConfigurableApplicationContext context) {
    environment = context.getEnvironment();
    context.getBeanFactory().registerSingleton(BEAN_NAME, this);
    context.addApplicationListener(new KeepSourceListener(this::answerInContext));
    context.addApplicationListener(resolved);
    return new LookupsPostProcessor(this, secrets, environment);
  }

  /**
   * Starts lookups on a server: all property sources are known, except for those in annotations. An
   * embedded store is quick, and would be created although startup may still fail.
   */
  void contextRefreshes() {
    if (!isAheadOfTime() && isEnabled()) {
      Set<SecretReference> soon = new LinkedHashSet<>(neededSoon());
      if (new RawProperties(environment).raw(SERVER) == null) {
        soon.removeIf(each -> each.prefix().equals(SecretReference.VAULT));
      }
      lookups.begin(soon);
    }
    refreshing = true;
  }

  /** Adds our property source after all others of the application context. */
  void answerInContext() {
    answerIn(environment);
  }

  /**
   * Reads everything that is still needed, since no property source is added after this, and fails
   * if a reference cannot be resolved.
   *
   * @param parsedTwice whether text in annotations is parsed again after placeholders are resolved
   */
  void environmentIsComplete(boolean parsedTwice) {
    this.parsedTwice = parsedTwice;
    synchronized (this) {
      complete = true;
      allRead = false; // a condition may have needed a secret before @PropertySource was processed
    }
    answerInContext();
    if (!isAheadOfTime()) {
      readAll();
    }
  }

  /**
   * Called before a text that is not in the environment is resolved.
   *
   * @throws LatchkeyException if a secret would become part of a property name, or a reference is
   *     mistyped
   */
  void resolves(String text) {
    NearReferences.refuse(text, Place.OUTSIDE_PROPERTIES);
    new RawProperties(environment).refuseMisuse(text, Place.OUTSIDE_PROPERTIES);
    secrets.startResolving(text);
    fallbacks.noteIn(text, new RawProperties(environment));
  }

  /**
   * Returns the text for a placeholder's name, quoted so that Spring parses nothing in it.
   *
   * @return null if a fallback applies, or the name still includes the fallback: Spring requests
   *     the whole text first
   * @throws LatchkeyException if the reference cannot be resolved and has no fallback
   */
  @Nullable String answer(String name) {
    if (isAheadOfTime()) {
      return Placeholders.quote("${" + name + "}");
    }
    int separator = Placeholders.separator(name);
    if (separator >= 0) {
      fallbacks.announce(name.substring(0, separator));
      return null;
    }
    boolean hasFallback = fallbacks.wasAnnounced(name);
    RawProperties properties = new RawProperties(environment);
    try {
      SecretReference reference = SecretReference.parse(name);
      String override = properties.override(reference);
      return override != null ? override : quote(lookUp(reference));
    } catch (AbsentSecretException absent) {
      ReferenceUses uses = ReferenceUses.in(properties);
      List<ReferenceUse> all = uses.all();
      fallbacks.noteIn(all, properties);
      if (hasFallback || fallbacks.isNestedIn(all, name)) {
        return null;
      }
      if (properties.areOfTestSlice()) {
        return quote(
            lookUp(SecretReference.parse(name).withoutOptions().generating(GENERATED_LENGTH)));
      }
      throw uses.failureOf(name, absent);
    } catch (SecretLookupException failure) {
      throw failure;
    } catch (LatchkeyException failure) {
      throw ReferenceUses.in(properties).failureOf(name, failure);
    }
  }

  /** Returns the quoted text of an imported property, or null if the import does not have it. */
  @Override
  public @Nullable String imported(SecretConfigDataResource resource, String name) {
    Imports.Text text = imported(resource).get(name);
    if (text == null) {
      return null;
    }
    return text.isSecret() ? quote(text.text()) : text.text();
  }

  /** Returns the names of all properties of an import. */
  @Override
  public Set<String> importedNames(SecretConfigDataResource resource) {
    return imported(resource).keySet();
  }

  private Map<String, Imports.Text> imported(SecretConfigDataResource resource) {
    Map<String, Imports.Text> known = imports.get(resource.imported());
    if (known == null
        && refreshing
        && failure == null
        && !importsClosed.get()
        && !lookups.isInSource()
        && !isAheadOfTime()) {
      readAll();
      known = imports.get(resource.imported());
    }
    return known != null ? known : Map.of();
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
    RawProperties properties = new RawProperties(environment);
    return properties.references("${" + property + "}").stream()
        .map(each -> SecretReference.parse(properties.resolve(each)))
        .flatMap(each -> lookups.status(property, each).stream())
        .toList();
  }

  /** Returns what the application looked up in properties, imports and annotations. */
  public List<LookupStatus> status() {
    RawProperties properties = new RawProperties(environment);
    List<LookupStatus> status = new ArrayList<>();
    for (ImportedPropertySource source : properties.imports()) {
      SecretImport imported = source.getSource().imported();
      lookups.status(imported.prefix() + "*", imported.path()).ifPresent(status::add);
    }
    Set<SecretReference> annotated = new LinkedHashSet<>(resolved.all());
    for (ReferenceUse use : ReferenceUses.in(properties).all()) {
      SecretReference reference = use.parsed();
      if (reference != null) {
        annotated.remove(reference);
        lookups.status(use.property(), reference).ifPresent(status::add);
      }
    }
    for (SecretReference reference : annotated) {
      lookups.status("(annotation)", reference).ifPresent(status::add);
    }
    return List.copyOf(status);
  }

  /** Returns whether startup has all property sources, and reports their mistakes itself. */
  boolean isComplete() {
    return complete;
  }

  /** Returns the references that startup resolved so far, as in {@code @Value}. Reads nothing. */
  public List<SecretReference> resolvedAtStartup() {
    return resolved.all();
  }

  private String lookUp(SecretReference reference) {
    if (!isEnabled()) {
      throw new LatchkeyDisabledException(reference.toString());
    }
    if (refreshing && !lookups.isInSource()) {
      readAll();
    }
    try {
      String text = lookups.get(reference);
      resolved.add(reference); // not before: a denied path must not reach the policy
      return text;
    } catch (AbsentSecretException absent) {
      resolved.add(reference); // a fallback needs the permission to read, too
      if (complete || !refreshing || lookups.isInSource()) {
        throw absent;
      }
      generateEarly(reference);
      return lookups.get(reference);
    }
  }

  /** Generates a value that is needed now, if a property asks for it. Others may be overridden. */
  private void generateEarly(SecretReference needed) {
    Reading reading = new Reading(new RawProperties(environment), lookups, imports);
    reading.readReferences(needed.generating(null)::equals);
    reading.failIfIncomplete();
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

  private Set<SecretReference> neededSoon() {
    importsClosed.set(true);
    try {
      return new Reading(new RawProperties(environment), lookups, imports).neededSoon();
    } catch (LatchkeyException ex) {
      return Set.of(); // reported when the environment is complete, if it still fails
    } finally {
      importsClosed.set(false);
    }
  }

  /** Reads imports first, since imported properties may contain references, then references. */
  private synchronized void readAll() {
    if (failure != null) {
      throw failure;
    }
    RawProperties properties = new RawProperties(environment);
    List<SecretConfigDataResource> unknown =
        properties.imports().stream()
            .map(PropertySource::getSource)
            .filter(each -> imports.get(each.imported()) == null)
            .toList();
    if (allRead && unknown.isEmpty()) {
      return;
    }
    importsClosed.set(true);
    try {
      read(new Reading(properties, lookups, imports), unknown);
      allRead = true;
    } catch (LatchkeyException ex) {
      failure = ex;
      throw ex;
    } finally {
      importsClosed.set(false);
    }
  }

  private void read(Reading reading, List<SecretConfigDataResource> unknown) {
    boolean enabled = isEnabled();
    if (enabled && !unknown.isEmpty()) {
      reading.readImports(unknown);
    } else if (!enabled) {
      reading.refuseImports(unknown);
    }
    reading.failIfIncomplete();
    if (enabled) {
      reading.readReferences(each -> complete);
      reading.failIfIncomplete();
    }
  }

  private boolean isEnabled() {
    return new RawProperties(environment).isEnabled();
  }

  private static boolean isAheadOfTime() {
    return Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING);
  }

  private static void putLast(ConfigurableEnvironment environment, PropertySource<?> last) {
    MutablePropertySources sources = environment.getPropertySources();
    sources.remove(last.getName());
    sources.addLast(last);
  }
}
