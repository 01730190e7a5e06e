package dev.latchkey.autoconfigure.secret;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Durations;
import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.rotating.internal.RotatingSecretDefinition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.StringUtils;

/**
 * Rotating secrets.
 *
 * @param secrets Secrets by name. Names follow the rules of keyset names, and no keyset may have
 *     the same name.
 */
@ConfigurationProperties("latchkey")
record RotatingSecretProperties(@DefaultValue Map<String, Secret> secrets) {

  List<RotatingSecretDefinition> definitions() {
    return secrets.entrySet().stream()
        .map(each -> each.getValue().definition("latchkey.secrets." + each.getKey(), each.getKey()))
        .toList();
  }

  /**
   * One rotating secret.
   *
   * @param reference Reference to a whole path, such as vault@secret/payments. Required.
   * @param overlap How long leased credentials stay valid after they were replaced, so that work in
   *     progress can finish. At most a third of the lease's maximum lifetime.
   * @param maxAge How long a value is served after the store last confirmed it. For leased
   *     credentials, this time begins when their lease expires. If not set, the value is served
   *     indefinitely, so that the application survives an outage of the store.
   * @param field Field that a RotatingValue returns. Can be omitted if the secret has only one
   *     field.
   */
  record Secret(
      @Nullable String reference,
      @DefaultValue("30s") Duration overlap,
      @Nullable Duration maxAge,
      @Nullable String field) {

    private RotatingSecretDefinition definition(String prefix, String name) {
      Durations.requireNotNegative(prefix + ".overlap", overlap);
      Durations.requirePositive(prefix + ".max-age", maxAge);
      return new RotatingSecretDefinition(name, path(prefix, name), overlap, maxAge, field);
    }

    private SecretReference path(String prefix, String name) {
      if (!StringUtils.hasText(reference)) {
        throw new LatchkeyException(
            "%s.reference is not set".formatted(prefix),
            "Set it to a reference to a whole path, such as %s.reference=vault@secret/%s."
                .formatted(prefix, name));
      }
      try {
        return SecretReference.parsePath(reference);
      } catch (LatchkeyException ex) {
        throw new LatchkeyException(
            "%s.reference: %s".formatted(prefix, ex.getMessage()), ex.action(), ex);
      }
    }
  }
}
