package dev.latchkey.imports.internal.format;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;

/**
 * The properties that say how to read a key for tokens.
 *
 * @param encoding how the text of a secret becomes its bytes
 * @param password opens a key store or an encrypted PEM file
 * @param alias selects the key that signs, by its alias in a key store or its kid in a JWK set
 * @param kid the header of today's tokens, if the source does not contain it
 * @param shortSecret whether a secret may be shorter than its algorithm requires
 * @param sampleToken one of today's tokens, which the key must verify
 */
public record KeyOptions(
    @Nullable SecretEncoding encoding,
    @Nullable String password,
    @Nullable String alias,
    @Nullable String kid,
    boolean shortSecret,
    @Nullable String sampleToken) {

  public KeyOptions {
    sampleToken = StringUtils.hasText(sampleToken) ? sampleToken : null;
  }

  /**
   * The name of the first property that is set and describes the key, such as {@code import-kid}.
   */
  public Optional<String> firstSet() {
    return Stream.of(
            encoding != null ? "import-encoding" : "",
            password != null ? "import-password" : "",
            alias != null ? "import-alias" : "",
            kid != null ? "import-kid" : "",
            shortSecret ? "import-short-secret" : "")
        .filter(name -> !name.isEmpty())
        .findFirst();
  }

  @Override
  public String toString() {
    return "KeyOptions";
  }
}
