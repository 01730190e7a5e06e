package dev.latchkey.actuate.internal.text;

import dev.latchkey.internal.Shell;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.web.util.UriUtils;

/**
 * The commands for an endpoint that allows actions.
 *
 * @param url the address of the endpoint
 */
public record CurlCommands(String url) implements Commands {

  private static final String RESOLVER =
      "org.springframework.boot.actuate.autoconfigure.endpoint.PropertiesEndpointAccessResolver";

  /** The only property that allows actions over HTTP. */
  public static final String ACCESS = "management.endpoint.rotation.access";

  /**
   * Returns whether the application has the actuator, and allows actions over HTTP. Spring Boot's
   * general settings can only restrict them.
   */
  public static boolean areAllowedIn(Environment environment) {
    return ClassUtils.isPresent(RESOLVER, CurlCommands.class.getClassLoader())
        && Binder.get(environment).bind(ACCESS, Access.class).orElse(null) == Access.UNRESTRICTED
        && new PropertiesEndpointAccessResolver(environment)
                .accessFor(EndpointId.of("rotation"), Access.READ_ONLY)
            == Access.UNRESTRICTED;
  }

  @Override
  public String request(String name, Request request) {
    return Shell.command(
        "curl -H 'Content-Type: application/json' -d %s %s",
        request.body(),
        url
            + "/"
            + UriUtils.encodePathSegment(
                Objects.requireNonNullElse(request.keyset(), name), StandardCharsets.UTF_8));
  }

  @Override
  public Text advice(String keyset, Text text) {
    return text;
  }

  @Override
  public boolean reachInstance() {
    return true;
  }

  @Override
  public Text requirements() {
    return Text.of("Its commands need your credentials if the endpoint is secured.");
  }

  @Override
  public Text destructionSteps() {
    return Text.of(
        "The steps that destroy a key in your store are at `%s/destruction/{keyset}`.", url);
  }
}
