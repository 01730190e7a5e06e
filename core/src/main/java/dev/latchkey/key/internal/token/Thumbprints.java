package dev.latchkey.key.internal.token;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.jwt.JwkSetConverter;
import com.google.crypto.tink.jwt.JwtSignaturePublicKey;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Names the public keys of a JWK set by their thumbprints (RFC 7638). Spring Security's encoder
 * writes the thumbprint as {@code kid} by default, so resource servers find an imported key for the
 * tokens that it signed before.
 */
@AccessesKeyMaterial
final class Thumbprints {

  private Thumbprints() {}

  /** The set with a {@code kid} for each key, unless none of its keys has one. */
  static String asMissingKids(String jwkSet) {
    JsonNode set = JsonMapper.shared().readTree(jwkSet);
    List<JsonNode> unnamed = set.path("keys").valueStream().filter(it -> !it.has("kid")).toList();
    if (unnamed.isEmpty() || unnamed.size() == set.path("keys").size()) {
      return jwkSet;
    }
    unnamed.forEach(key -> ((ObjectNode) key).put("kid", of((ObjectNode) key)));
    return set.toString();
  }

  static String of(JwtSignaturePublicKey key) {
    try {
      KeysetHandle.Builder.Entry entry =
          KeysetHandle.importKey(key)
              .withFixedId(Objects.requireNonNullElse(key.getIdRequirementOrNull(), 1));
      String set =
          JwkSetConverter.fromPublicKeysetHandle(
              KeysetHandle.newBuilder().addEntry(entry.makePrimary()).build());
      return of((ObjectNode) JsonMapper.shared().readTree(set).at("/keys/0"));
    } catch (GeneralSecurityException | IOException ex) {
      throw new IllegalArgumentException("A JWK cannot hold the key", ex);
    }
  }

  private static String of(ObjectNode key) {
    ObjectNode required = key.objectNode();
    for (String member : List.of("crv", "e", "kty", "n", "x", "y")) {
      if (key.has(member)) {
        required.set(member, key.get(member));
      }
    }
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(required.toString().getBytes(UTF_8));
      return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    } catch (NoSuchAlgorithmException ex) {
      throw new IllegalStateException("Every JDK has SHA-256", ex);
    }
  }
}
