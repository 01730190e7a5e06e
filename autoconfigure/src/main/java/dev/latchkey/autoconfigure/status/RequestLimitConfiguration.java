package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.RotationEndpointWebExtension;
import java.util.Objects;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.util.function.SingletonSupplier;

/** Limits requests to the rotation endpoint, on whichever port the endpoints are served. */
@ManagementContextConfiguration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@ConditionalOnBean(RotationEndpointWebExtension.class)
final class RequestLimitConfiguration {

  @Bean
  RequestLimitFilter latchkeyRequestLimitFilter(ObjectProvider<PathMappedEndpoints> paths) {
    // filters are created before the endpoints may be discovered
    SingletonSupplier<Optional<String>> path =
        SingletonSupplier.of(
            () ->
                paths.stream()
                    .map(each -> each.getPath(EndpointId.of("rotation")))
                    .filter(Objects::nonNull)
                    .findFirst());
    return new RequestLimitFilter(() -> path.obtain().orElse(null));
  }
}
