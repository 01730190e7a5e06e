package dev.latchkey.mongodb;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.cglib.proxy.Callback;
import org.springframework.cglib.proxy.Enhancer;
import org.springframework.cglib.proxy.Factory;
import org.springframework.cglib.proxy.MethodInterceptor;
import org.springframework.cglib.proxy.NoOp;

/**
 * Implements the driver's interfaces. JDK proxies will not do: Spring Data assumes that such a
 * collection is bound to its session already, and would write outside of the transaction.
 */
final class Facades {

  private final Map<Class<?>, Factory> prototypes = new ConcurrentHashMap<>();

  Object create(Class<?> type, MethodInterceptor handle) {
    return prototypes
        .computeIfAbsent(type, Facades::prototype)
        .newInstance(new Callback[] {handle, NoOp.INSTANCE});
  }

  private static Factory prototype(Class<?> type) {
    Enhancer enhancer = new Enhancer();
    enhancer.setSuperclass(Facade.class);
    enhancer.setInterfaces(new Class<?>[] {type});
    enhancer.setCallbackFilter(method -> method.getDeclaringClass() == Object.class ? 1 : 0);
    MethodInterceptor unused = (facade, method, args, proxy) -> null;
    enhancer.setCallbacks(new Callback[] {unused, NoOp.INSTANCE});
    return (Factory) enhancer.create();
  }

  /** Puts the generated classes into this package. */
  static class Facade {}
}
