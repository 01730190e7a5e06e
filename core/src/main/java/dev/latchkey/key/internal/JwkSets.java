package dev.latchkey.key.internal;

import com.google.crypto.tink.KeyStatus;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.jwt.JwkSetConverter;
import com.google.crypto.tink.jwt.JwtMlDsaPublicKey;
import com.google.crypto.tink.jwt.JwtSignaturePublicKey;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.function.Predicate;

/** Converts public keys for JWT signatures to JWK sets (RFC 7517). */
@AccessesKeyMaterial
public final class JwkSets {

  private JwkSets() {}

  /** Whether a JWK set can hold keys of a template. */
  public static boolean canHold(KeysetTemplate template) {
    return template.family() == PrimitiveFamily.JWT_SIGNATURE
        && !template.name().startsWith("JWT_ML_DSA_");
  }

  /**
   * The JWK set of all keys that verify, including the spare. A key has the same {@code kid} as its
   * tokens. A key that signs without one, such as a {@code RAW} variant or an imported key, has
   * none if no key has, and {@linkplain Thumbprints its thumbprint} otherwise. Keys for ML-DSA,
   * which the keyset may hold from an earlier template, are omitted.
   *
   * @param keyset a keyset whose template {@linkplain #canHold is supported}
   * @return JSON
   */
  public static String of(KeysetSnapshot keyset) {
    return Thumbprints.asMissingKids(convert(keyset, key -> true));
  }

  /** The JWK set of only those keys that sign without a {@code kid}. */
  public static String withoutKid(KeysetSnapshot keyset) {
    return convert(keyset, key -> key.getKid().isEmpty());
  }

  private static String convert(KeysetSnapshot keyset, Predicate<JwtSignaturePublicKey> wanted) {
    try {
      KeysetHandle keys = TinkKeys.publicHalf(keyset.handle());
      KeysetHandle.Builder held = KeysetHandle.newBuilder();
      for (int i = 0; i < keys.size(); i++) {
        KeysetHandle.Entry entry = keys.getAt(i);
        if (entry.getStatus() == KeyStatus.ENABLED
            && !(entry.getKey() instanceof JwtMlDsaPublicKey)
            && (!(entry.getKey() instanceof JwtSignaturePublicKey key) || wanted.test(key))) {
          held.addEntry(KeysetHandle.importKey(entry.getKey()).withFixedId(entry.getId()));
        }
      }
      if (held.size() == 0) {
        return "{\"keys\":[]}";
      }
      held.getAt(0).makePrimary(); // Tink requires one; a JWK set shows none
      return JwkSetConverter.fromPublicKeysetHandle(held.build());
    } catch (GeneralSecurityException | IOException ex) {
      throw new IllegalArgumentException(
          "%s holds keys that a JWK set cannot hold".formatted(keyset), ex);
    }
  }
}
