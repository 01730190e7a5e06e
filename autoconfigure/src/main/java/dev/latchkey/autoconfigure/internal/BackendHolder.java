package dev.latchkey.autoconfigure.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.rotating.internal.PinnedSecretSource;
import dev.latchkey.store.Backend;
import dev.latchkey.store.SecretSources;
import dev.latchkey.store.StoreContext;
import io.micrometer.observation.ObservationRegistry;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.bootstrap.BootstrapContext;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;

/**
 * The one {@link Backend} of an application, opened on first need, which may be long before there
 * are beans. It becomes a bean later, and is closed after all others.
 */
public final class BackendHolder implements AutoCloseable {

  static final String BEAN_NAME = "latchkeyBackendHolder";

  private final @Nullable BootstrapContext bootstrapContext;
  private volatile ConfigurableEnvironment environment;
  private final ApplicationTime time = new ApplicationTime();
  private final Followers followers = new Followers(time.clock());
  private @Nullable Backend backend;
  private final Map<String, SecretSource> sources = new HashMap<>();
  private final Map<String, PinnedSecretSource> lookups = new HashMap<>();
  private @Nullable StoreContext context;

  /** For the sources of other prefixes, which may use beans before the store does. */
  private @Nullable StoreContext others;

  private ObservationRegistry observations = ObservationRegistry.NOOP;
  private boolean started;
  private boolean closed;

  BackendHolder(ConfigurableEnvironment environment) {
    this(environment, null);
  }

  /**
   * @param bootstrapContext may hold a backend, or a way to log in to Vault, that the application
   *     registered with a {@link org.springframework.boot.bootstrap.BootstrapRegistryInitializer}
   */
  public BackendHolder(
      ConfigurableEnvironment environment, @Nullable BootstrapContext bootstrapContext) {
    this.environment = environment;
    this.bootstrapContext = bootstrapContext;
  }

  /**
   * @throws LatchkeyException if the application has stopped, since nothing would close the backend
   */
  synchronized Backend get() {
    if (closed) {
      throw new LatchkeyException(
          "Latchkey's store is closed: the application has stopped",
          "Use keys and secrets only while the application runs.");
    }
    if (backend == null) {
      Backend registered =
          bootstrapContext != null ? bootstrapContext.getOrElse(Backend.class, null) : null;
      backend = registered != null ? registered : Backend.create(context());
      backend.observe(observations);
      if (started) {
        backend.startupIsOver();
      }
    }
    return backend;
  }

  /** Reports calls to the store and the KMS from now on. */
  synchronized void observe(ObservationRegistry registry) {
    observations = registry;
    if (backend != null) {
      backend.observe(registry);
    }
    Stream.of(context, others)
        .filter(Objects::nonNull)
        .forEach(each -> each.connections().observe(registry));
  }

  private StoreContext context() {
    StoreContext known = context;
    if (known == null) {
      known = newContext();
      context = known;
    }
    return known;
  }

  private synchronized StoreContext others() {
    StoreContext known = others;
    if (known == null) {
      known = newContext();
      others = known;
    }
    return known;
  }

  private StoreContext newContext() {
    StoreContext created = new StoreContext(environment, time.clock(), bootstrapContext);
    created.connections().observe(observations);
    return created;
  }

  /** The context may have another environment than the one the application was prepared with. */
  public void becomeBeanOf(ConfigurableApplicationContext context) {
    environment = context.getEnvironment();
    context.getBeanFactory().registerSingleton(BEAN_NAME, this);
    if (context.getBeanFactory() instanceof DefaultSingletonBeanRegistry registry) {
      registry.registerDisposableBean(BEAN_NAME, this::close);
    }
    context.addApplicationListener(new ReadyListener());
  }

  private synchronized void startupIsOver() {
    started = true;
    if (backend != null) {
      backend.startupIsOver();
    }
  }

  private final class ReadyListener implements ApplicationListener<ApplicationReadyEvent> {

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
      startupIsOver();
    }
  }

  /**
   * The source of references with a prefix. The store of keysets is opened only for those to Vault.
   */
  public synchronized SecretSource secrets(String prefix) {
    SecretSource known = sources.get(prefix);
    if (known == null) {
      known = open(prefix);
      sources.put(prefix, known);
    }
    return known;
  }

  private SecretSource open(String prefix) {
    if (prefix.equals(SecretReference.VAULT)) {
      return get().secrets();
    }
    return isTestInMemory()
        ? SecretSources.inMemory(prefix, environment)
        : SecretSources.find(prefix, others());
  }

  /**
   * The source of references with a prefix other than Vault's, which may use beans from now on,
   * such as the application's own client of AWS.
   */
  public SecretSource secrets(String prefix, ListableBeanFactory beans) {
    SecretSource source = secrets(prefix);
    others().connections().useBeans(beans);
    return source;
  }

  private boolean isTestInMemory() {
    MutablePropertySources sources = environment.getPropertySources();
    return (sources.contains(PropertyLookups.TEST_SLICE) || sources.contains(StoreContext.TEST))
        && "memory".equalsIgnoreCase(environment.getProperty("latchkey.store.type"));
  }

  /** Answers references in properties: a value stays the same for the life of the process. */
  public synchronized SecretSource lookups(String prefix) {
    PinnedSecretSource known = lookups.get(prefix);
    if (known == null) {
      known = new PinnedSecretSource(secrets(prefix), followers, time.clock());
      lookups.put(prefix, known);
    }
    return known;
  }

  synchronized boolean hasLookupsInStore() {
    return lookups.containsKey(SecretReference.VAULT);
  }

  public Followers followers() {
    return followers;
  }

  ApplicationTime time() {
    return time;
  }

  @Override
  public synchronized void close() {
    closed = true;
    lookups.values().forEach(PinnedSecretSource::close);
    followers.close();
    if (backend != null) {
      backend.close();
      backend = null;
    }
    Stream.of(context, others).filter(Objects::nonNull).forEach(each -> each.connections().close());
  }
}
