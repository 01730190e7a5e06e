package dev.latchkey.docs;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** Sends requests to applications whose endpoint is behind Spring Security. */
final class EndpointRequestor {

  private static final Map<List<Class<?>>, ConfigurableApplicationContext> APPLICATIONS =
      new HashMap<>();

  private EndpointRequestor() {}

  /** Stops the applications, of which each configuration has one. */
  static void stop() {
    APPLICATIONS.values().forEach(ConfigurableApplicationContext::close);
    APPLICATIONS.clear();
  }

  /**
   * Sends a request as {@code user} to an application that knows only the user {@code operator}.
   */
  static HttpResponse<String> send(String method, String user, Class<?>... configuration)
      throws Exception {
    return send(
        HttpRequest.newBuilder()
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString("{\"action\":\"rotate\"}")),
        "/orders",
        user,
        configuration);
  }

  /** Requests the page for browsers. */
  static HttpResponse<String> page(String user, Class<?>... configuration) throws Exception {
    return send(HttpRequest.newBuilder().header("Accept", "text/html"), "", user, configuration);
  }

  private static HttpResponse<String> send(
      HttpRequest.Builder request, String path, String user, Class<?>... configuration)
      throws Exception {
    ConfigurableApplicationContext context =
        APPLICATIONS.computeIfAbsent(List.of(configuration), EndpointRequestor::start);
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    String credentials = Base64.getEncoder().encodeToString((user + ":test").getBytes());
    request
        .uri(URI.create("http://localhost:%s/actuator/rotation%s".formatted(port, path)))
        .header("Authorization", "Basic " + credentials);
    return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static ConfigurableApplicationContext start(List<Class<?>> configuration) {
    Class<?>[] sources =
        Stream.concat(Stream.of(Application.class), configuration.stream())
            .toArray(Class<?>[]::new);
    return new SpringApplication(sources)
        .run(
            "--server.port=0",
            "--spring.profiles.active=dev",
            "--latchkey.store.type=memory",
            "--latchkey.keysets.orders.template=AES256_GCM",
            "--management.endpoints.web.exposure.include=rotation",
            "--management.endpoint.rotation.access=unrestricted",
            "--spring.security.user.name=operator",
            "--spring.security.user.password=test",
            "--spring.security.user.roles=OPERATOR");
  }

  @Configuration(proxyBeanMethods = false)
  @EnableAutoConfiguration(
      excludeName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
  static class Application {}
}
