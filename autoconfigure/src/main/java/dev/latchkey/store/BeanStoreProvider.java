package dev.latchkey.store;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.property.internal.StoreChoice;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.Map;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ListableBeanFactory;

/** Stores keysets with the application's own bean. */
final class BeanStoreProvider implements StoreProvider {

  private static final String TYPE = "bean";

  @Override
  public String type() {
    return TYPE;
  }

  @Override
  public KeysetStore open(StoreContext context) {
    return Beans.of(context).later(KeysetStore.class, StoreChoice.STORE);
  }

  /** Wraps keysets with the application's own bean. */
  static final class Kms implements KmsProvider {

    @Override
    public String type() {
      return TYPE;
    }

    @Override
    public KeyEncryptionKeys open(StoreContext context) {
      return Beans.of(context).later(KeyEncryptionKeys.class, StoreChoice.KMS);
    }
  }

  /** Lookups open the store before there are beans, so they are found later. */
  private static final class Beans implements Connection {

    private final Map<Class<?>, String> properties = new LinkedHashMap<>();
    private volatile Map<Class<?>, Object> found = Map.of();

    static Beans of(StoreContext context) {
      return context.connect(Beans.class, Beans::new);
    }

    <T> T later(Class<T> type, String property) {
      properties.put(type, property);
      return type.cast(
          Proxy.newProxyInstance(
              type.getClassLoader(),
              new Class<?>[] {type},
              (proxy, method, arguments) ->
                  switch (method.getName()) {
                    case "equals" -> proxy == arguments[0];
                    case "hashCode" -> System.identityHashCode(proxy);
                    case "toString" -> "the application's " + type.getSimpleName();
                    default ->
                        AopUtils.invokeJoinpointUsingReflection(
                            found(type, property), method, arguments);
                  }));
    }

    private Object found(Class<?> type, String property) {
      Object bean = found.get(type);
      if (bean == null) {
        throw new LatchkeyException(
            "%s=%s needs the application's %s, which is not available without its beans"
                .formatted(property, TYPE, type.getSimpleName()),
            "Use the keysets from a bean of the running application. For the command latchkey,"
                + " register a StoreProvider or KmsProvider instead.");
      }
      return bean;
    }

    @Override
    public void useBeans(ListableBeanFactory beans) {
      Map<Class<?>, Object> all = new LinkedHashMap<>();
      properties.forEach((type, property) -> all.put(type, bean(type, property, beans)));
      found = all;
    }

    private static Object bean(Class<?> type, String property, ListableBeanFactory beans) {
      Object bean = beans.getBeanProvider(type).getIfUnique();
      if (bean == null) {
        throw new LatchkeyException(
            "%s=%s needs one bean of type %s, but there are %s"
                .formatted(
                    property, TYPE, type.getSimpleName(), beans.getBeanNamesForType(type).length),
            "Declare one, or mark one with @Primary.");
      }
      return bean;
    }

    @Override
    public void close() {}
  }
}
