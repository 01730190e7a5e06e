package dev.latchkey.actuate.internal.text;

import static org.springframework.web.context.support.StandardServletEnvironment.SERVLET_CONTEXT_PROPERTY_SOURCE_NAME;

import jakarta.servlet.ServletContext;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Finds the URL of the endpoint, for commands that can be pasted. */
public final class EndpointAddress {

  private EndpointAddress() {}

  /**
   * The URL of the current request. With WebFlux, an operation does not see its request, and gets
   * the URL on the application's own machine.
   */
  public static String of(Environment environment) {
    RequestAttributes request = RequestContextHolder.getRequestAttributes();
    String requested = request == null ? null : Servlets.url(request);
    return (requested != null ? requested : configured(environment)).replaceAll("/+$", "");
  }

  /**
   * Returns the path of the endpoint on the application's port, or its URL if it has another port.
   *
   * @param mapped the path that the actuator has given it, such as {@code /actuator/rotation}
   */
  public static String shown(Environment environment, String mapped) {
    return isSeparate(environment) ? url(environment, mapped) : path(environment, mapped);
  }

  private static String configured(Environment environment) {
    return url(
        environment,
        environment.getProperty("management.endpoints.web.base-path", "actuator")
            + "/"
            + environment.getProperty(
                "management.endpoints.web.path-mapping.rotation", "rotation"));
  }

  private static String url(Environment environment, String mapped) {
    boolean serverUsesTls = usesTls(environment, "server.ssl.", false);
    boolean usesTls =
        isSeparate(environment)
            ? usesTls(environment, "management.server.ssl.", serverUsesTls)
            : serverUsesTls;
    return "%s://localhost:%s%s"
        .formatted(usesTls ? "https" : "http", port(environment), path(environment, mapped));
  }

  private static String port(Environment environment) {
    return environment.getProperty("local.management.port", serverPort(environment));
  }

  private static String serverPort(Environment environment) {
    return environment.getProperty("local.server.port", "8080");
  }

  private static boolean isSeparate(Environment environment) {
    return !port(environment).equals(serverPort(environment));
  }

  private static String path(Environment environment, String mapped) {
    return "/%s/%s".formatted(root(environment), mapped).replaceAll("/+", "/");
  }

  /** Each kind of server ignores the properties of the others. */
  private static String root(Environment environment) {
    if (isSeparate(environment)) {
      return environment.getProperty("management.server.base-path", "");
    }
    PropertySource<?> servlets =
        environment instanceof ConfigurableEnvironment known
            ? known.getPropertySources().get(SERVLET_CONTEXT_PROPERTY_SOURCE_NAME)
            : null;
    return servlets == null
        ? environment.getProperty("spring.webflux.base-path", "")
        : Servlets.contextPath(servlets)
            + "/"
            + environment.getProperty("spring.mvc.servlet.path", "");
  }

  private static boolean usesTls(Environment environment, String prefix, boolean otherwise) {
    boolean isConfigured =
        environment.containsProperty(prefix + "bundle")
            || environment.containsProperty(prefix + "key-store")
            || environment.containsProperty(prefix + "certificate");
    return environment.getProperty(prefix + "enabled", Boolean.class, isConfigured || otherwise);
  }

  /** Loaded only if there are servlets. */
  private static final class Servlets {

    /** A container that deploys a WAR sets the path without any property. */
    static String contextPath(PropertySource<?> servlets) {
      return servlets.getSource() instanceof ServletContext context ? context.getContextPath() : "";
    }

    static @Nullable String url(RequestAttributes request) {
      return request instanceof ServletRequestAttributes servlet
          ? servlet.getRequest().getRequestURL().toString()
          : null;
    }
  }
}
