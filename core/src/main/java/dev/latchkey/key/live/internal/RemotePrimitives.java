package dev.latchkey.key.live.internal;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.PublicKeySign;
import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.google.crypto.tink.jwt.JwtSignatureParameters;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.internal.RemoteKey;
import java.security.GeneralSecurityException;
import java.util.Base64;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Tink's interfaces for signing, with a key in a KMS. Their output is that of a local key. */
final class RemotePrimitives {

  private RemotePrimitives() {}

  static Object of(Class<?> type, RemoteKey key, RemoteSigner signer)
      throws GeneralSecurityException {
    boolean signsTokens = key.getParameters() instanceof JwtSignatureParameters;
    if (type == PublicKeySign.class && !signsTokens) {
      return (PublicKeySign) data -> signer.sign(key, data);
    }
    if (type == JwtPublicKeySign.class && signsTokens) {
      return tokens(key, signer);
    }
    throw new GeneralSecurityException("The key does not provide " + type.getSimpleName());
  }

  @SuppressWarnings("Immutable") // the fields are only copied, and the signer is thread-safe
  private static JwtPublicKeySign tokens(RemoteKey key, RemoteSigner signer) {
    ObjectNode fields = JsonNodeFactory.instance.objectNode();
    key.kid().ifPresent(kid -> fields.put("kid", kid));
    fields.put("alg", alg(key.inKms().algorithm()));
    String untyped = base64(fields.toString());
    return token -> {
      String header =
          token.hasTypeHeader()
              ? base64(fields.deepCopy().put("typ", token.getTypeHeader()).toString())
              : untyped;
      String unsigned = header + "." + base64(token.getJsonPayload());
      return unsigned + "." + base64(signer.sign(key, unsigned.getBytes(US_ASCII)));
    };
  }

  /** As in RFC 7518, section 3.1. */
  private static String alg(SigningAlgorithm algorithm) {
    return switch (algorithm.scheme()) {
      case ECDSA -> "ES" + algorithm.hashSize();
      case RSA_PKCS1 -> "RS" + algorithm.hashSize();
      case RSA_PSS -> "PS" + algorithm.hashSize();
      case ED25519 -> "EdDSA";
    };
  }

  private static String base64(String json) {
    return base64(json.getBytes(UTF_8));
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
