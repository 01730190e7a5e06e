package dev.latchkey.store;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.EffectiveProperty;
import dev.latchkey.property.internal.InMemory;
import dev.latchkey.property.internal.MissingSettingException;
import dev.latchkey.property.internal.Placeholders;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.bootstrap.BootstrapContext;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;

/**
 * The application that a store or a KMS is opened for. There may be no beans yet: see {@link
 * Connection#useBeans}.
 *
 * @since 0.1
 */
public final class StoreContext {

  /** Name of the property source that holds the secrets of a test with {@code @LatchkeyTest}. */
  public static final String TEST = InMemory.TEST_SOURCE;

  private final ConfigurableEnvironment environment;
  private final Clock clock;
  private final LongSupplier nanoTime;
  private final @Nullable BootstrapContext bootstrapContext;
  private final boolean readOnly;
  private final Connections connections = new Connections();

  /**
   * @param bootstrapContext contains objects that the application registered with a {@link
   *     org.springframework.boot.bootstrap.BootstrapRegistryInitializer}; null outside of a {@code
   *     SpringApplication}
   */
  public StoreContext(
      ConfigurableEnvironment environment,
      Clock clock,
      @Nullable BootstrapContext bootstrapContext) {
    this(environment, clock, System::nanoTime, bootstrapContext);
  }

  /** Creates a context that measures durations with {@code nanoTime}. */
  public StoreContext(
      ConfigurableEnvironment environment,
      Clock clock,
      LongSupplier nanoTime,
      @Nullable BootstrapContext bootstrapContext) {
    this(environment, clock, nanoTime, bootstrapContext, false);
  }

  private StoreContext(
      ConfigurableEnvironment environment,
      Clock clock,
      LongSupplier nanoTime,
      @Nullable BootstrapContext bootstrapContext,
      boolean readOnly) {
    this.environment = environment;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.bootstrapContext = bootstrapContext;
    this.readOnly = readOnly;
  }

  /**
   * The context of another store that the same application only reads, such as the one that it used
   * before.
   *
   * @param properties what describes that store, instead of the application's own properties
   */
  public StoreContext ofAnotherStore(Map<String, Object> properties) {
    StandardEnvironment other = new StandardEnvironment();
    MutablePropertySources sources = other.getPropertySources();
    sources.stream().toList().forEach(each -> sources.remove(each.getName()));
    sources.addFirst(new MapPropertySource("latchkeyOtherStore", properties));
    environment.getPropertySources().stream()
        .filter(each -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(each))
        .forEach(sources::addLast);
    ConfigurationPropertySources.attach(other);
    return new StoreContext(other, clock, nanoTime, bootstrapContext, true);
  }

  /** Whether the store is only read: it is an error if it does not exist. */
  public boolean readOnly() {
    return readOnly;
  }

  public ConfigurableEnvironment environment() {
    return environment;
  }

  public Clock clock() {
    return clock;
  }

  /**
   * Measures durations, as {@link System#nanoTime()} does. A test that moves the application's
   * clock moves this time too.
   */
  public long nanoTime() {
    return nanoTime.getAsLong();
  }

  /**
   * Returns the application's connection of this type, which is opened on first need. It is closed
   * when the application stops.
   */
  public <T extends Connection> T connect(Class<T> type, Supplier<T> opener) {
    return connections.open(type, opener);
  }

  /** The application's connection of this type, if it is open. */
  public <T extends Connection> Optional<T> connected(Class<T> type) {
    return connections.find(type);
  }

  /** The open connections of the application. */
  public Connections connections() {
    return connections;
  }

  /**
   * Binds properties to a type, with its defaults.
   *
   * @throws LatchkeyException if a property refers to another one that is not set: Spring would use
   *     the text of the placeholder as its value
   */
  public <T> T bind(String prefix, Class<T> type) {
    EffectiveProperty.names(environment)
        .filter(ConfigurationPropertyName.of(prefix)::isAncestorOf)
        .forEach(this::refuseUnset);
    return Binder.get(environment).bindOrCreate(prefix, type);
  }

  private void refuseUnset(ConfigurationPropertyName name) {
    ConfigurationProperty property = EffectiveProperty.find(name, environment).orElse(null);
    if (property == null || !(property.getValue() instanceof String text)) {
      return;
    }
    for (String variable : Placeholders.namesIn(text).filter(it -> !it.contains("@")).toList()) {
      String required = "${" + variable + "}";
      if (text.contains(required)
          && !environment.containsProperty(variable)
          && environment.resolvePlaceholders(text).contains(required)) {
        String problem =
            EffectiveProperty.withOrigin(
                "%s refers to %s, which is not set".formatted(name, required),
                property.getOrigin());
        String action = "Set it, for example as an environment variable, or remove the property.";
        throw name.toString().matches("latchkey\\.(?:vault|store|kms)\\..*")
            ? new MissingSettingException(problem, action)
            : new LatchkeyException(problem, action);
      }
    }
  }

  /** The instance that the application registered for this startup, or null. */
  public <T> @Nullable T registered(Class<T> type) {
    return bootstrapContext != null ? bootstrapContext.getOrElse(type, null) : null;
  }
}
