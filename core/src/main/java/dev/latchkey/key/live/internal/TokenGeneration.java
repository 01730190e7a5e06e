package dev.latchkey.key.live.internal;

import com.google.crypto.tink.KeysetHandle;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import dev.latchkey.key.internal.RemoteKey;
import dev.latchkey.key.internal.token.JwkSets;
import dev.latchkey.key.internal.token.TokenKey;
import dev.latchkey.key.internal.token.TokenSigner;
import java.security.GeneralSecurityException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The keys that sign and verify tokens in one generation of a keyset; immutable. */
@AccessesKeyMaterial
final class TokenGeneration {

  private final List<TokenKey> keys;
  private final UsageCounters usage;
  private final @Nullable TokenSigner signer;

  TokenGeneration(KeysetHandle keyset, RemoteSigner kms, UsageCounters usage, boolean isRaw) {
    // A key without a kid fits every token, so it is tried last.
    this.keys =
        TokenKey.enabledIn(keyset).stream()
            .sorted(Comparator.comparing(key -> key.kid() == null))
            .toList();
    this.usage = usage;
    this.signer =
        TokenKey.of(keyset.getPrimary()).map(key -> signerOf(key, keyset, kms, isRaw)).orElse(null);
  }

  private static TokenSigner signerOf(
      TokenKey active, KeysetHandle keyset, RemoteSigner kms, boolean isRaw) {
    return new TokenSigner(
        active.algorithm(),
        isRaw ? active.kid() : JwkSets.kidOfTokens(active, keyset).orElse(null),
        keyset.getPrimary().getKey() instanceof RemoteKey remote
            ? input -> kms.sign(remote, input)
            : active::sign);
  }

  /** The active key; empty if it is for ML-DSA. */
  Optional<TokenSigner> signer() {
    return Optional.ofNullable(signer);
  }

  /** Returns the key that verifies a signature, and counts its use. */
  TokenKey verify(String algorithm, @Nullable String kid, byte[] input, byte[] signature)
      throws GeneralSecurityException {
    for (TokenKey key : keys) {
      if (key.fits(algorithm, kid) && key.verifies(input, signature)) {
        usage.counter(key.id()).countProcessed();
        return key;
      }
    }
    throw new GeneralSecurityException("No enabled key verifies the signature");
  }
}
