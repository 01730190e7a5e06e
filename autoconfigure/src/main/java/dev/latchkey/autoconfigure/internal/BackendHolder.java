package dev.latchkey.autoconfigure.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.env.internal.FollowedLookups;
import dev.latchkey.env.internal.HiddenLookups;
import dev.latchkey.env.internal.LookupsPostProcessor;
import dev.latchkey.env.internal.PropertyLookups;
import dev.latchkey.env.internal.raw.RawProperties;
import dev.latchkey.follow.internal.Followers;
import dev.latchkey.internal.ApplicationTime;
import dev.latchkey.property.internal.ProcessPurpose;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.secret.rotating.internal.PinnedSecretSource;
import dev.latchkey.secret.rotating.internal.Polling;
import dev.latchkey.store.Backend;
import dev.latchkey.store.Connections;
import dev.latchkey.store.StoreContext;
import dev.latchkey.store.internal.SecretsWithoutStore;
import io.micrometer.observation.ObservationRegistry;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.boot.bootstrap.BootstrapContext;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * The one {@link Backend} and the one {@link SourceRegistry} of an application. Both open what they
 * need on first use, which may be long before there are beans. The holder becomes a bean later, and
 * is closed after all others.
 */
public final class BackendHolder implements AutoCloseable {

  static final String BEAN_NAME = "latchkeyBackendHolder";

  private final @Nullable BootstrapContext bootstrapContext;

  private final ApplicationTime time = new ApplicationTime();

  private final Followers followers = new Followers(time.clock());

  private final SourceRegistry sources = new SourceRegistry(this::newContext, this::get);

  private final List<Connections> connections = new CopyOnWriteArrayList<>();

  private final List<PinnedSecretSource> pinned = new CopyOnWriteArrayList<>();

  private volatile ConfigurableEnvironment environment;

  private volatile ObservationRegistry observations = ObservationRegistry.NOOP;

  private @Nullable Backend backend;

  private @Nullable List<String> openedAt;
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
      backend = registered != null ? registered : Backend.create(newContext());
      openedAt = registered != null ? null : location();
      backend.observe(observations);
      if (started) {
        backend.startupIsOver();
      }
    }
    return backend;
  }

  private List<String> location() {
    return StoreChoice.PROPERTIES.stream()
        .map(name -> new RawProperties(environment).resolve("${" + name + ":}"))
        .toList();
  }

  /**
   * Closes a store that an early lookup has opened, if dynamic properties or a service connection
   * have selected another store since.
   */
  private synchronized boolean closeIfReplaced() {
    if (backend == null || openedAt == null || openedAt.equals(location())) {
      return false;
    }
    pinned.forEach(PinnedSecretSource::close);
    pinned.clear();
    sources.clear();
    disconnect();
    return true;
  }

  /** Reports calls to the store, the KMS and the sources from now on. */
  synchronized void observe(ObservationRegistry registry) {
    observations = registry;
    if (backend != null) {
      backend.observe(registry);
    }
    connections.forEach(each -> each.observe(registry));
  }

  private StoreContext newContext() {
    StoreContext created =
        new StoreContext(environment, time.clock(), time::nanoTime, bootstrapContext);
    connections.add(created.connections());
    created.connections().observe(observations);
    return created;
  }

  /** Resolves the references in the environment from now on. */
  public PropertyLookups resolveReferences() {
    PropertyLookups lookups = new PropertyLookups(environment, this::pin);
    lookups.answerIn(environment);
    return lookups;
  }

  /** Leased credentials in a property stay the same for the life of the process. */
  private SecretSource pin(String prefix) {
    PinnedSecretSource source =
        new PinnedSecretSource(
            sources.get(prefix),
            followers,
            time.clock(),
            FollowedLookups.areWantedIn(environment),
            ProcessPurpose.in(environment));
    pinned.add(source);
    return source;
  }

  /**
   * Makes this holder and the lookups beans of a context, which may have another environment than
   * the one that the application was prepared with.
   *
   * @return what has to run before beans are created
   */
  public BeanDefinitionRegistryPostProcessor takePartIn(
      ConfigurableApplicationContext context, PropertyLookups lookups) {
    environment = context.getEnvironment();
    context.getBeanFactory().registerSingleton(BEAN_NAME, this);
    if (context.getBeanFactory() instanceof DefaultSingletonBeanRegistry registry) {
      registry.registerDisposableBean(
          BEAN_NAME,
          () -> {
            lookups.hidden().close();
            close();
          });
    }
    if (context.getBeanFactory() instanceof AbstractBeanFactory beans) {
      beans.addBeanPostProcessor(new FinalBeans(beans));
    }
    context.addApplicationListener(new ReadyListener(lookups.hidden()));
    return LookupsPostProcessor.join(
        context, lookups, this::closeIfReplaced, this::mayReadAhead, this::polling);
  }

  private Polling polling() {
    RefreshProperties refresh =
        Binder.get(environment).bindOrCreate("latchkey.refresh", RefreshProperties.class);
    return new Polling(
        sources::get, refresh.interval(), refresh.longestInterval(), followers, time.clock());
  }

  /** An embedded store is quick, and would be created although startup may still fail. */
  private boolean mayReadAhead(String prefix) {
    return !SourceRegistry.storeHas(prefix)
        || environment.containsProperty(StoreChoice.VAULT)
        || SecretsWithoutStore.in(environment).isPresent();
  }

  private synchronized void startupIsOver() {
    started = true;
    if (backend != null) {
      backend.startupIsOver();
    }
  }

  private synchronized BorrowedSources borrowSources() {
    StoreContext context =
        new StoreContext(environment, time.clock(), time::nanoTime, bootstrapContext);
    return new BorrowedSources(
        sources, backend != null ? backend : context.registered(Backend.class), context);
  }

  private final class ReadyListener implements ApplicationListener<ApplicationReadyEvent> {

    private final HiddenLookups hidden;

    ReadyListener(HiddenLookups hidden) {
      this.hidden = hidden;
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
      startupIsOver();
      hidden.compare(BackendHolder.this::borrowSources);
    }
  }

  /** The sources of the values that were looked up. */
  public List<PinnedSecretSource> pinned() {
    return List.copyOf(pinned);
  }

  public SourceRegistry sources() {
    return sources;
  }

  Followers followers() {
    return followers;
  }

  ApplicationTime time() {
    return time;
  }

  @Override
  public synchronized void close() {
    closed = true;
    pinned.forEach(PinnedSecretSource::close);
    followers.close();
    disconnect();
  }

  private void disconnect() {
    if (backend != null) {
      backend.close();
      backend = null;
    }
    connections.forEach(Connections::close);
    connections.clear();
  }
}
