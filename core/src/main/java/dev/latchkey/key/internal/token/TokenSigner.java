package dev.latchkey.key.internal.token;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.PublicKeySign;
import com.google.crypto.tink.jwt.JwtPublicKeySign;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The active key of one generation of a keyset for tokens, with the headers that belong to it.
 *
 * @param algorithm the header {@code alg}
 * @param kid the header {@code kid}; null if the key needs none
 * @param key signs the first two parts of a token
 */
public record TokenSigner(String algorithm, @Nullable String kid, PublicKeySign key) {

  /** Tink's interface, with the same output as Tink has for a local key with this {@code kid}. */
  @SuppressWarnings("Immutable") // the fields are only copied, and the key is thread-safe
  public JwtPublicKeySign asTink() {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    if (kid != null) {
      fields.put("kid", kid);
    }
    fields.put("alg", algorithm);
    String untyped = base64(fields.toString());
    return token -> {
      String header =
          token.hasTypeHeader()
              ? base64(fields.deepCopy().put("typ", token.getTypeHeader()).toString())
              : untyped;
      String unsigned = header + "." + base64(token.getJsonPayload());
      return unsigned + "." + base64(key.sign(unsigned.getBytes(US_ASCII)));
    };
  }

  private static String base64(String json) {
    return base64(json.getBytes(UTF_8));
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
