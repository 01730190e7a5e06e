package dev.latchkey.imports.internal.format;

import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.Key;
import org.jspecify.annotations.Nullable;

/**
 * A key that signs tokens today.
 *
 * @param material a secret or a private key
 * @param kid the header of its tokens, if that is known
 * @param algorithm such as {@code RS256}, if the source names it
 * @param unnamed whether the source shows that the key has no {@code kid}, as only a JWK can
 */
@AccessesKeyMaterial
record ExistingKey(
    Key material, @Nullable String kid, @Nullable String algorithm, boolean unnamed) {

  static ExistingKey of(Key material) {
    return new ExistingKey(material, /* kid= */ null, /* algorithm= */ null, /* unnamed= */ false);
  }

  @Override
  public String toString() {
    return material.getAlgorithm() + " key";
  }
}
