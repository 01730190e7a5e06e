package dev.latchkey.vault.internal.client;

import dev.latchkey.LatchkeyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.http.converter.ByteArrayHttpMessageConverter;

/**
 * Stops an application's own login before its credentials are logged. Spring Vault 4.1 turns the
 * template that a {@code LoginFactory} gives it into a plain {@code RestClient}, which asks its
 * first converter about a body, and then logs that body.
 */
final class LoggedBodyGuard extends ByteArrayHttpMessageConverter {

  private static final String LOGGER = "org.springframework.web.client.DefaultRestClient";

  @Override
  public boolean canWrite(Class<?> type, @Nullable MediaType mediaType) {
    if (type != byte[].class && LoggerFactory.getLogger(LOGGER).isDebugEnabled()) {
      throw new LatchkeyException(
          "The LoginFactory's login would log its credentials: RestClient logs bodies at DEBUG",
          "Set logging.level.%s=info.".formatted(LOGGER));
    }
    return super.canWrite(type, mediaType);
  }
}
