package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.internal.text.CurlCommands;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.OperationFilter;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.core.env.Environment;

/**
 * Leaves the endpoint's actions without an HTTP route, unless its own property allows them. Spring
 * Boot lets its general settings override the endpoint's default, which is read-only.
 *
 * @see ReadOnlyEndpoint
 */
final class WebActionsFilter implements OperationFilter<WebOperation> {

  private final Environment environment;

  WebActionsFilter(Environment environment) {
    this.environment = environment;
  }

  @Override
  public boolean match(WebOperation operation, EndpointId endpoint, Access defaultAccess) {
    return !endpoint.equals(ReadOnlyEndpoint.ID)
        || operation.getType() == OperationType.READ
        || CurlCommands.areAllowedIn(environment);
  }
}
