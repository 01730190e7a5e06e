package dev.latchkey.vault.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.client.RestClient;

/**
 * A {@code RestClient} for logins that logs no bodies. Spring's logs every request body at DEBUG,
 * and has no hook before it does. This one converts the body to bytes first, also in the copies
 * that Spring Vault makes with {@code mutate()}.
 */
public final class SilentRestClient implements InvocationHandler {

  /** The types between a client and the body of its request. */
  public static final List<Class<?>> PROXIED =
      List.of(RestClient.class, RestClient.Builder.class, RestClient.RequestBodyUriSpec.class);

  private final Object target;

  private SilentRestClient(Object target) {
    this.target = target;
  }

  static RestClient of(RestClient client) {
    return (RestClient) proxy(RestClient.class, client);
  }

  private static Object proxy(Class<?> type, Object target) {
    return Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, new SilentRestClient(target));
  }

  @Override
  @SuppressWarnings("ReferenceEquality") // a proxy equals only itself
  public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
      throws Throwable {
    if (ReflectionUtils.isEqualsMethod(method)) {
      return arguments != null && proxy == arguments[0];
    }
    Object result;
    if (target instanceof RestClient.RequestBodySpec request
        && method.getName().equals("body")
        && method.getParameterTypes()[0] == Object.class
        && arguments != null) {
      result =
          switch (arguments[0]) {
            case byte[] bytes -> request.body(bytes);
            case String text -> request.body(text.getBytes(UTF_8));
            case Object other ->
                request
                    .contentType(MediaType.APPLICATION_JSON)
                    .body(VaultAnswer.JSON.writeValueAsBytes(other));
          };
    } else {
      try {
        result = method.invoke(target, arguments);
      } catch (InvocationTargetException ex) {
        throw ex.getTargetException();
      }
    }
    for (Class<?> type : PROXIED) {
      if (type.isInstance(result)) {
        return proxy(type, result);
      }
    }
    return result;
  }
}
