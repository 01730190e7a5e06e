package dev.latchkey.key.internal.token;

import com.google.crypto.tink.KeyStatus;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.jwt.JwkSetConverter;
import com.google.crypto.tink.jwt.JwtMlDsaPublicKey;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.TinkKeys;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.stream.IntStream;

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
   * tokens. A key that is stored without one, such as a {@code RAW} variant or an imported key, has
   * none if no key has, and {@linkplain Thumbprints its thumbprint} otherwise. Keys for ML-DSA,
   * which the keyset may hold from an earlier template, are omitted.
   *
   * @param keyset a keyset whose template {@linkplain #canHold is supported}
   * @return JSON
   */
  public static String of(KeysetSnapshot keyset) {
    return Thumbprints.asMissingKids(convert(keyset));
  }

  /**
   * The {@code kid} with which a key signs. An imported key that is stored without one signs with
   * its name in the JWK set, since many verifiers select a key only by name.
   *
   * <p>A keyset with several unnamed keys has, or had, a {@code RAW} template. Those keys sign
   * without a {@code kid}, because a verifier may have cached a set without names.
   */
  public static Optional<String> kidOfTokens(TokenKey key, KeysetHandle keyset) {
    if (key.kid() != null) {
      return Optional.of(key.kid());
    }
    boolean isOnlyUnnamed =
        IntStream.range(0, keyset.size())
            .mapToObj(keyset::getAt)
            .flatMap(entry -> TokenKey.of(entry).stream())
            .allMatch(other -> other.id() == key.id() || other.kid() != null);
    return isOnlyUnnamed && TokenKey.enabledIn(keyset).size() > 1
        ? key.thumbprint()
        : Optional.empty();
  }

  private static String convert(KeysetSnapshot keyset) {
    try {
      KeysetHandle keys = TinkKeys.publicHalf(keyset.handle());
      KeysetHandle.Builder held = KeysetHandle.newBuilder();
      for (int i = 0; i < keys.size(); i++) {
        KeysetHandle.Entry entry = keys.getAt(i);
        if (entry.getStatus() == KeyStatus.ENABLED
            && !(entry.getKey() instanceof JwtMlDsaPublicKey)) {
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
