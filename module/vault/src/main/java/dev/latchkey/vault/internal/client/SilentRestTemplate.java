package dev.latchkey.vault.internal.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.reflect.Type;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpEntity;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.web.client.RequestCallback;
import org.springframework.web.client.RestTemplate;

/**
 * A {@code RestTemplate} for logins that logs no bodies. Spring's logs every request body at DEBUG,
 * secret IDs and passwords included; this one converts the body to bytes first, which are not
 * logged.
 */
final class SilentRestTemplate extends RestTemplate {

  SilentRestTemplate(RestTemplate template) {
    super(
        Stream.concat(Stream.of(new LoggedBodyGuard()), template.getMessageConverters().stream())
            .toList());
    // as a function: RestClient would unwrap the factory, and lose the default headers
    setRequestFactory(template.getRequestFactory()::createRequest);
    setUriTemplateHandler(template.getUriTemplateHandler());
    setErrorHandler(template.getErrorHandler());
  }

  @Override
  public <T> RequestCallback httpEntityCallback(@Nullable Object body) {
    return super.httpEntityCallback(asBytes(body));
  }

  @Override
  public <T> RequestCallback httpEntityCallback(@Nullable Object body, Type responseType) {
    return super.httpEntityCallback(asBytes(body), responseType);
  }

  private static @Nullable Object asBytes(@Nullable Object request) {
    Object body = request instanceof HttpEntity<?> entity ? entity.getBody() : request;
    if (body == null || body instanceof byte[]) {
      return request;
    }
    HttpHeaders headers = new HttpHeaders();
    if (request instanceof HttpEntity<?> entity) {
      headers.putAll(entity.getHeaders());
    }
    if (!(body instanceof String)) {
      headers.setContentType(MediaType.APPLICATION_JSON);
    }
    return new HttpEntity<>(bytesOf(body), headers);
  }

  static byte[] bytesOf(Object body) {
    if (body instanceof byte[] bytes) {
      return bytes;
    }
    return body instanceof String text
        ? text.getBytes(UTF_8)
        : VaultAnswer.JSON.writeValueAsBytes(body);
  }
}
