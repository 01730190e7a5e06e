package dev.latchkey.jwks;

import dev.latchkey.autoconfigure.internal.ServedJwkSet;
import dev.latchkey.autoconfigure.internal.ServedJwkSets;
import dev.latchkey.key.live.internal.KeysetRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.web.servlet.function.RequestPredicates;
import org.springframework.web.servlet.function.RouterFunction;
import org.springframework.web.servlet.function.RouterFunctions;
import org.springframework.web.servlet.function.ServerResponse;

/** Serves JWK sets in a servlet application. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = Type.SERVLET)
@ConditionalOnClass(RouterFunction.class)
class ServletJwkSetConfiguration {

  @Bean
  RouterFunction<ServerResponse> latchkeyJwkSets(KeysetRegistry registry, ServedJwkSets served) {
    RouterFunctions.Builder routes = RouterFunctions.route();
    for (ServedJwkSet each : served.all()) {
      routes.route(
          RequestPredicates.methods(HttpMethod.GET, HttpMethod.HEAD)
              .and(RequestPredicates.path(each.path())),
          request -> {
            JwkSetDocument document = JwkSetDocument.of(registry.snapshot(each.keyset()));
            return ServerResponse.ok()
                .contentType(JwkSetDocument.typeFor(request.headers().header(HttpHeaders.ACCEPT)))
                .cacheControl(CacheControl.maxAge(each.maxAge()).cachePublic())
                .eTag(document.tag())
                .body(document.json());
          });
    }
    return routes.build();
  }
}
