package dev.latchkey.certificates.internal.bundle;

import dev.latchkey.certificates.internal.issuing.Identity;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundleKey;
import org.springframework.boot.ssl.SslManagerBundle;
import org.springframework.boot.ssl.SslOptions;
import org.springframework.boot.ssl.SslStoreBundle;

/**
 * An SSL bundle whose content changes. Its consumers follow in one of three ways:
 *
 * <ul>
 *   <li>servers read it again when their {@linkplain #onUpdate update handler} is called
 *   <li>clients that keep its {@link SSLContext} get each connection from the current generation
 *   <li>clients that build a context from its managers ask those for each handshake
 * </ul>
 */
public final class LiveBundle implements SslBundle {

  private static final Logger logger = LoggerFactory.getLogger(LiveBundle.class);

  /** How many generations a handshake that is under way can outlast. */
  private static final int RETAINED = 4;

  private final String name;
  private final SslOptions options;
  private final ForeignSessions sessions = new ForeignSessions();
  private final SslManagerBundle managers;
  private final List<Consumer<SslBundle>> handlers = new CopyOnWriteArrayList<>();
  private final Set<Consumer<SslBundle>> failed = ConcurrentHashMap.newKeySet();

  /** The current generation is the first. */
  private volatile List<Generation> generations;

  /**
   * @param identity null for a bundle without a key
   */
  public LiveBundle(
      String name, SslOptions options, @Nullable Identity identity, List<X509Certificate> trusted) {
    this.name = name;
    this.options = options;
    this.generations = List.of(Generation.of(1, alias(name), identity, trusted));
    this.managers =
        new LiveManagers(
            new LiveKeyManager(() -> generations),
            LiveTrustManager.create(() -> current().trust(), sessions),
            () -> current().context());
  }

  private static String alias(String name) {
    return "latchkey-" + name;
  }

  private Generation current() {
    return generations.get(0);
  }

  /** Replaces the content, and notifies the handlers. */
  public synchronized void update(@Nullable Identity identity, List<X509Certificate> trusted) {
    Generation next = Generation.of(current().number() + 1, alias(name), identity, trusted);
    boolean losesIssuer = !trusted.containsAll(List.of(current().trust().getAcceptedIssuers()));
    generations = Stream.concat(Stream.of(next), generations.stream()).limit(RETAINED).toList();
    sessions.expire(losesIssuer);
    handlers.forEach(this::call);
  }

  /**
   * Calls the handlers again that failed, and ends sessions that were negotiated during an update.
   */
  public synchronized void catchUp() {
    sessions.sweep();
    List.copyOf(failed).forEach(this::call);
  }

  /** Whether a consumer may still use earlier content, because its handler failed. */
  public boolean hasFailedHandler() {
    return !failed.isEmpty();
  }

  /** Calls a handler after each update, even if another one fails. */
  public void onUpdate(Consumer<SslBundle> handler) {
    handlers.add(handler);
  }

  private void call(Consumer<SslBundle> handler) {
    try {
      handler.accept(this);
      failed.remove(handler);
    } catch (RuntimeException | LinkageError ex) {
      if (failed.add(handler)) {
        // the message is not ours, so it may contain a secret
        logger.error(
            "Certificate {}: update handler {} failed: {}",
            name,
            handler.getClass().getName(),
            ex.getClass().getName());
      }
    }
  }

  /** Whether a key store belongs to any generation of this bundle. */
  boolean owns(KeyStore store) {
    try {
      return store.isKeyEntry(alias(name));
    } catch (KeyStoreException ex) {
      return false; // ours are loaded
    }
  }

  @Override
  public SslStoreBundle getStores() {
    return current().stores();
  }

  @Override
  public SslBundleKey getKey() {
    return SslBundleKey.NONE;
  }

  @Override
  public SslOptions getOptions() {
    return options;
  }

  @Override
  public String getProtocol() {
    return DEFAULT_PROTOCOL;
  }

  @Override
  public SslManagerBundle getManagers() {
    return managers;
  }

  @Override
  public String toString() {
    return "LiveBundle[name=%s, generation=%s]".formatted(name, current().number());
  }
}
