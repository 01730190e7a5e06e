package dev.latchkey.key.live.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.internal.token.JwkSets;
import dev.latchkey.key.internal.token.TokenSigner;
import java.security.GeneralSecurityException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Signs and verifies the bytes of tokens with the keys in use, for libraries that write and judge
 * headers and claims themselves. It stays the same object while the keys change.
 */
public final class TokenSignatures {

  private final Slot<TokenGeneration> slot;
  private final boolean sharedSecrets;

  TokenSignatures(Slot<TokenGeneration> slot, PrimitiveFamily family) {
    this.slot = slot;
    this.sharedSecrets = family == PrimitiveFamily.JWT_MAC;
  }

  /** Whether a template is for HS, RS, PS or ES. */
  public static boolean supports(KeysetTemplate template) {
    return template.family() == PrimitiveFamily.JWT_MAC || JwkSets.canHold(template);
  }

  /** Every {@code alg} that the keyset can have, also after a change of its template. */
  public List<String> algorithms() {
    return sharedSecrets
        ? List.of("HS256", "HS384", "HS512")
        : List.of("RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512");
  }

  /** The active key, for one token: each call counts as a use. */
  public TokenSigner signer() {
    return slot.toProtect()
        .signer()
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "The active key is for ML-DSA, which only Tink's JwtPublicKeySign supports",
                    "Rotate the keyset, so that a key of its current template is active."));
  }

  /**
   * Whether an enabled key verifies a signature. If the token names an unknown key, this waits
   * briefly for a refresh of the keyset.
   *
   * @param input the first two parts of the token
   */
  public boolean verify(String algorithm, @Nullable String kid, byte[] input, byte[] signature) {
    try {
      slot.process(
          kid == null ? KeyIds.NONE : KeyIds.ofKid(kid),
          (keys, first, second) -> keys.verify(algorithm, kid, first, second),
          input,
          signature);
      return true;
    } catch (GeneralSecurityException ex) {
      return false;
    }
  }
}
