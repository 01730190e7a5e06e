package dev.latchkey.imports.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.key.internal.token.TokenKey;
import java.util.Base64;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One of today's tokens. Only its signature is checked, so it may have expired. */
final class SampleToken {

  private final String algorithm;
  private final @Nullable String kid;
  private final byte[] input;
  private final byte[] signature;

  private SampleToken(JsonNode header, String[] parts) {
    this.algorithm = header.path("alg").stringValue("");
    this.kid = header.path("kid").stringValue(null);
    this.input = (parts[0] + "." + parts[1]).getBytes(UTF_8);
    this.signature = Base64.getUrlDecoder().decode(parts[2]);
  }

  /** The sample of a source, if it has one. It may be copied from a request or from JSON. */
  static Optional<SampleToken> of(KeySource source) {
    return Optional.ofNullable(source.options().sampleToken())
        .map(text -> text.replaceAll("(?i)authorization:|bearer |[\\s\"']", "").split("\\.", -1))
        .map(
            parts ->
                parse(parts)
                    .orElseThrow(
                        () ->
                            source.refuse(
                                "cannot be checked: import-sample-token is not a JWT that is signed with HS, RS, PS or ES",
                                "Set %1$s.import-sample-token to a whole token: three parts with dots between them.")));
  }

  private static Optional<SampleToken> parse(String[] parts) {
    if (parts.length != 3) {
      return Optional.empty();
    }
    try {
      JsonNode header = JsonMapper.shared().readTree(Base64.getUrlDecoder().decode(parts[0]));
      return Optional.of(new SampleToken(header, parts))
          .filter(token -> token.algorithm.matches("[HRPE]S(256|384|512)"));
    } catch (IllegalArgumentException | JacksonException ex) {
      return Optional.empty(); // the message would quote the token
    }
  }

  String algorithm() {
    return algorithm;
  }

  @Nullable String kid() {
    return kid;
  }

  boolean isSignedBy(TokenKey key) {
    return key.verifies(input, signature);
  }
}
