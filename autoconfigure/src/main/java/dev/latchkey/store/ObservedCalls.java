package dev.latchkey.store;

import com.google.crypto.tink.Aead;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.WriteConflictException;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.document.internal.ListingKeysetStore;
import dev.latchkey.key.document.internal.PinnedKeyEncryptionKeys;
import dev.latchkey.secret.SecretSource;
import dev.latchkey.store.internal.PendingCalls;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/**
 * Observes calls to stores and KMS, which become spans and timers. They name what was called and
 * how it went, but no path, no key and no message.
 */
final class ObservedCalls {

  /** The methods that may use the network. */
  private static final Set<String> OPERATIONS =
      Set.of(
          "load",
          "versions",
          "save",
          "erase",
          "encrypt",
          "decrypt",
          "createIfAbsent",
          "commandsToCreate",
          "newestVersion",
          "fence",
          "end",
          "closing",
          "create",
          "sign",
          "list",
          "destroy",
          "discard",
          "read",
          "readNewest",
          "readInstead",
          "mayLease",
          "check",
          "write",
          "renew",
          "revoke");

  private volatile ObservationRegistry registry = ObservationRegistry.NOOP;

  private final PendingCalls pending;

  ObservedCalls() {
    this(System::nanoTime);
  }

  ObservedCalls(LongSupplier nanoTime) {
    this.pending = new PendingCalls(nanoTime);
  }

  /** The call that hangs, if any. */
  Optional<String> problem() {
    return pending.problem();
  }

  void reportTo(ObservationRegistry registry) {
    this.registry = registry;
  }

  /**
   * @param type of the store or KMS, as in the properties
   */
  <T> T observe(Class<T> port, String type, T target) {
    return port.cast(
        Proxy.newProxyInstance(
            port.getClassLoader(),
            new Class<?>[] {withCapability(port, target)},
            (proxy, method, arguments) -> {
              if (ReflectionUtils.isEqualsMethod(method)) {
                return proxy == arguments[0];
              }
              if (method.getName().equals("problem") && target instanceof SecretSource source) {
                return problem().or(source::problem);
              }
              Object result =
                  OPERATIONS.contains(method.getName())
                      ? watch(type, target, method, arguments)
                      : invoke(target, method, arguments);
              if (result instanceof Optional<?> found
                  && found.orElse(null) instanceof SigningKeys keys) {
                return Optional.of(observe(SigningKeys.class, type, keys));
              }
              return result instanceof Aead key ? observe(Aead.class, type, key) : result;
            }));
  }

  private static Class<?> withCapability(Class<?> port, Object target) {
    if (target instanceof ListingKeysetStore) {
      return ListingKeysetStore.class;
    }
    return target instanceof PinnedKeyEncryptionKeys ? PinnedKeyEncryptionKeys.class : port;
  }

  private @Nullable Object watch(
      String type, Object target, Method method, @Nullable Object @Nullable [] arguments)
      throws Throwable {
    PendingCalls.Call call = pending.begin(type, method.getName());
    try {
      return registry.isNoop()
          ? invoke(target, method, arguments)
          : observe(type, target, method, arguments);
    } finally {
      pending.end(call);
    }
  }

  private @Nullable Object observe(
      String type, Object target, Method method, @Nullable Object @Nullable [] arguments)
      throws Throwable {
    String outcome = "success";
    Observation observation =
        Observation.createNotStarted("latchkey.calls", registry)
            .contextualName("latchkey " + method.getName())
            .lowCardinalityKeyValue("type", type)
            .lowCardinalityKeyValue("operation", method.getName())
            .start();
    try (Observation.Scope scope = observation.openScope()) {
      return invoke(target, method, arguments);
    } catch (StoreUnavailableException ex) {
      outcome = Thread.currentThread().isInterrupted() ? "failure" : "unavailable";
      throw ex;
    } catch (WriteConflictException ex) {
      outcome = "conflict";
      throw ex;
    } catch (Throwable ex) {
      outcome = "failure";
      throw ex;
    } finally {
      observation.lowCardinalityKeyValue("outcome", outcome).stop();
    }
  }

  private static @Nullable Object invoke(
      Object target, Method method, @Nullable Object @Nullable [] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException ex) {
      throw ex.getTargetException();
    }
  }
}
