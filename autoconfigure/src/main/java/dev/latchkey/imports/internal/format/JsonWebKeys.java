package dev.latchkey.imports.internal.format;

import com.google.crypto.tink.subtle.EllipticCurves;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.security.spec.RSAPrivateCrtKeySpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads a JWK or a JWK set (RFC 7517), without requiring a JOSE library of the application. */
@AccessesKeyMaterial
final class JsonWebKeys {

  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(
              JsonReadFeature.ALLOW_JAVA_COMMENTS,
              JsonReadFeature.ALLOW_YAML_COMMENTS,
              JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();

  private final KeySource source;

  JsonWebKeys(KeySource source) {
    this.source = source;
  }

  /** The keys for signatures, beginning with the key that signs today. */
  List<ExistingKey> read(String json) {
    JsonNode root = parse(json);
    JsonNode members = root.has("keys") ? root.path("keys") : root;
    Map<String, JsonNode> keys = new LinkedHashMap<>();
    for (JsonNode key : members.isArray() ? members.values() : List.of(members)) {
      if (!key.path("use").stringValue("sig").equals("enc")) {
        String kid = key.path("kid").stringValue(null);
        keys.put(kid == null || keys.containsKey(kid) ? "#" + (keys.size() + 1) : kid, key);
      }
    }
    String active = active(keys);
    List<ExistingKey> ordered = new ArrayList<>();
    keys.forEach(
        (name, key) -> {
          if (name.equals(active) || allows(key, "sign") || allows(key, "verify")) {
            ordered.add(
                name.equals(active) ? 0 : ordered.size(),
                new ExistingKey(
                    material(key, name),
                    key.path("kid").stringValue(null),
                    key.path("alg").stringValue(null),
                    !key.has("kid")));
          }
        });
    return ordered;
  }

  /**
   * Returns the name of the key that signs. Some libraries ignore {@code key_ops}, so the only key
   * or a named key may sign in spite of it.
   */
  private String active(Map<String, JsonNode> keys) {
    List<String> signing =
        keys.entrySet().stream()
            .filter(key -> allows(key.getValue(), "sign"))
            .map(Map.Entry::getKey)
            .toList();
    String active =
        source.choose(
            signing.isEmpty() || source.options().alias() != null ? keys.keySet() : signing);
    if (!signing.contains(active)) {
      source.doubt(
          "contains key %s, which signs although its 'key_ops' lacks \"sign\"".formatted(active),
          "If that key signs today's tokens, correct its 'key_ops'. Otherwise, import the key that does into a keyset with another name.");
    }
    return active;
  }

  private static boolean allows(JsonNode key, String operation) {
    JsonNode operations = key.path("key_ops");
    return !operations.isArray()
        || operations.valueStream().anyMatch(each -> operation.equals(each.stringValue(null)));
  }

  private JsonNode parse(String json) {
    try {
      return JSON.readTree(json);
    } catch (JacksonException ex) {
      throw source.refuse(
          "contains a JWK, but is not valid JSON",
          "Remove any text or quotes around the JSON, or export the JWK or the JWK set again. If this text itself is the secret, set %1$s.import-encoding=text.");
    }
  }

  private Key material(JsonNode key, String name) {
    String type = key.path("kty").stringValue("");
    if (!List.of("oct", "RSA", "EC").contains(type)) {
      throw source.refuse(
          "contains key %s, whose 'kty' is not oct, RSA or EC".formatted(name),
          "Tink signs tokens only with keys of those types. Remove the key.");
    }
    if (!type.equals("oct") && !key.has("d")) {
      throw source.refuse(
          "contains only the public part of key " + name,
          "Export the private keys: a published JWK set cannot sign. Remove a key whose private"
              + " part is lost once its tokens have expired.");
    }
    try {
      return switch (type) {
        case "oct" -> new SecretKeySpec(bytes(key, "k", name), "HMAC");
        case "RSA" -> rsa(key, name);
        default ->
            KeyFactory.getInstance("EC")
                .generatePrivate(new ECPrivateKeySpec(number(key, "d", name), curve(key, name)));
      };
    } catch (GeneralSecurityException ex) {
      throw source.refuse("contains key %s, which is invalid".formatted(name), "Export it again.");
    }
  }

  private Key rsa(JsonNode key, String name) throws GeneralSecurityException {
    return KeyFactory.getInstance("RSA")
        .generatePrivate(
            new RSAPrivateCrtKeySpec(
                number(key, "n", name),
                number(key, "e", name),
                number(key, "d", name),
                number(key, "p", name),
                number(key, "q", name),
                number(key, "dp", name),
                number(key, "dq", name),
                number(key, "qi", name)));
  }

  private ECParameterSpec curve(JsonNode key, String name) {
    return switch (key.path("crv").stringValue("")) {
      case "P-256" -> EllipticCurves.getNistP256Params();
      case "P-384" -> EllipticCurves.getNistP384Params();
      case "P-521" -> EllipticCurves.getNistP521Params();
      default ->
          throw source.refuse(
              "contains key %s, whose 'crv' is not P-256, P-384 or P-521".formatted(name),
              "Tink signs tokens only on those curves. Remove the key.");
    };
  }

  private BigInteger number(JsonNode key, String member, String name) {
    return new BigInteger(1, bytes(key, member, name));
  }

  private byte[] bytes(JsonNode key, String member, String name) {
    return SecretEncoding.validBase64(key.path(member).stringValue(""))
        .filter(bytes -> bytes.length > 0)
        .orElseThrow(
            () ->
                source.refuse(
                    "contains key %s, whose '%s' is missing or not Base64".formatted(name, member),
                    "Export the key again, with all its members."));
  }
}
