package dev.latchkey.env.internal.raw;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.SpringProxy;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ReflectionUtils;

/**
 * Recognizes the wrappers that jasypt's starter puts around every property source. A wrapper hides
 * the type of its source, and resolves the placeholders of each value to see if it is encrypted. To
 * inspect a value through a wrapper would therefore look up its secrets.
 */
public final class JasyptWrappers {

  private static final String PACKAGE = "com.ulisesbocchio.jasyptspringboot.";

  private JasyptWrappers() {}

  /** Returns the source inside all wrappers, or the source itself if it is not wrapped. */
  public static PropertySource<?> unwrap(PropertySource<?> source) {
    return isWrapper(source) && delegateOf(source) instanceof PropertySource<?> inner
        ? unwrap(inner)
        : source;
  }

  private static @Nullable Object delegateOf(PropertySource<?> wrapper) {
    if (wrapper instanceof SpringProxy) {
      return AopProxyUtils.getSingletonTarget(wrapper); // its getDelegate() returns the proxy
    }
    Method getter = ReflectionUtils.findMethod(wrapper.getClass(), "getDelegate");
    return getter != null ? ReflectionUtils.invokeMethod(getter, wrapper) : null;
  }

  /** With {@code jasypt.encryptor.proxy-property-sources}, a wrapper is a proxy. */
  static boolean isWrapper(PropertySource<?> source) {
    if (source instanceof SpringProxy || source.getClass().getName().startsWith(PACKAGE)) {
      for (Class<?> each : source.getClass().getInterfaces()) {
        if (each.getName().equals(PACKAGE + "EncryptablePropertySource")) {
          return true;
        }
      }
    }
    return false;
  }
}
