package dev.latchkey.autoconfigure.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.actuate.internal.text.CurlCommands;
import java.util.Objects;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;
import org.springframework.util.function.SingletonSupplier;

/** Explains the 405 of an action, for which Spring Boot has no route while access is read-only. */
final class ReadOnlyEndpoint {

  static final EndpointId ID = EndpointId.of("rotation");

  private static final String LIMIT = "management.endpoints.access.max-permitted";

  private static final String ENABLED = "management.endpoint.rotation.enabled";

  /** Filters are created before the endpoints may be discovered. Empty if actions are allowed. */
  private final SingletonSupplier<Optional<String>> path;

  private final Environment environment;

  ReadOnlyEndpoint(
      ObjectProvider<PathMappedEndpoints> paths,
      ObjectProvider<EndpointAccessResolver> access,
      Environment environment) {
    this.environment = environment;
    this.path =
        SingletonSupplier.of(
            () ->
                !CurlCommands.areAllowedIn(environment)
                        || access.stream()
                            .anyMatch(it -> it.accessFor(ID, Access.READ_ONLY) == Access.READ_ONLY)
                    ? paths.stream().map(it -> it.getPath(ID)).filter(Objects::nonNull).findFirst()
                    : Optional.empty());
  }

  boolean refuses(String method, String requested) {
    return method.equals("POST")
        && path.obtain().filter(each -> requested.startsWith(each + "/")).isPresent();
  }

  /** The body of the response, as JSON. */
  byte[] refusal() {
    boolean isLimited =
        Binder.get(environment).bind(LIMIT, Access.class).orElse(Access.UNRESTRICTED)
            != Access.UNRESTRICTED;
    return ("{\"error\":\"The rotation endpoint is read-only\",\"fix\":\"Run the action from"
            + " the application's jar, with --latchkey.action=ACTION --latchkey.keyset=NAME."
            + " For restore, run the command that attention shows (touch .../latchkey-restore-...) on this instance's machine."
            + " To allow actions here, secure"
            + " the endpoint, and set %s=unrestricted%s.%s\"}")
        .formatted(
            CurlCommands.ACCESS,
            isLimited ? " and " + LIMIT + "=unrestricted" : "",
            Binder.get(environment).bind(ENABLED, Boolean.class).isBound()
                ? " Also remove %s, because Spring Boot rejects both properties together."
                    .formatted(ENABLED)
                : "")
        .getBytes(UTF_8);
  }
}
