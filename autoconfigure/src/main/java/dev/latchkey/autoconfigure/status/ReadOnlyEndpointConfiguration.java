package dev.latchkey.autoconfigure.status;

import dev.latchkey.actuate.RotationEndpointWebExtension;
import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Objects;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.web.ManagementContextConfiguration;
import org.springframework.boot.actuate.endpoint.EndpointAccessResolver;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Mono;

/**
 * Answers actions on a read-only endpoint, on whichever port the endpoints are served. The filters
 * have no order, so that they run after those of Spring Security.
 */
@ManagementContextConfiguration(proxyBeanMethods = false)
final class ReadOnlyEndpointConfiguration {

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
  @ConditionalOnBean(RotationEndpointWebExtension.class)
  static final class Servlet {

    @Bean
    Filter latchkeyReadOnlyEndpointFilter(
        ObjectProvider<PathMappedEndpoints> paths,
        ObjectProvider<EndpointAccessResolver> access,
        Environment environment) {
      ReadOnlyEndpoint endpoint = new ReadOnlyEndpoint(paths, access, environment);
      return (request, response, chain) -> {
        if (request instanceof HttpServletRequest http
            && response instanceof HttpServletResponse answer
            && endpoint.refuses(
                http.getMethod(),
                Objects.requireNonNullElse(http.getPathInfo(), http.getServletPath()))) {
          answer.setStatus(HttpServletResponse.SC_METHOD_NOT_ALLOWED);
          answer.setHeader(HttpHeaders.ALLOW, "GET");
          answer.setContentType(MediaType.APPLICATION_JSON_VALUE);
          answer.getOutputStream().write(endpoint.refusal());
        } else {
          chain.doFilter(request, response);
        }
      };
    }
  }

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
  @ConditionalOnBean(RotationEndpointWebExtension.class)
  static final class Reactive {

    @Bean
    WebFilter latchkeyReadOnlyEndpointFilter(
        ObjectProvider<PathMappedEndpoints> paths,
        ObjectProvider<EndpointAccessResolver> access,
        Environment environment) {
      ReadOnlyEndpoint endpoint = new ReadOnlyEndpoint(paths, access, environment);
      return (exchange, chain) -> {
        ServerHttpRequest request = exchange.getRequest();
        String path = request.getPath().pathWithinApplication().value();
        if (!endpoint.refuses(request.getMethod().name(), path)) {
          return chain.filter(exchange);
        }
        ServerHttpResponse answer = exchange.getResponse();
        answer.setStatusCode(HttpStatus.METHOD_NOT_ALLOWED);
        answer.getHeaders().set(HttpHeaders.ALLOW, "GET");
        answer.getHeaders().setContentType(MediaType.APPLICATION_JSON);
        return answer.writeWith(Mono.just(answer.bufferFactory().wrap(endpoint.refusal())));
      };
    }
  }
}
