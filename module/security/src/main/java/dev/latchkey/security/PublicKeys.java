package dev.latchkey.security;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import dev.latchkey.key.internal.JwkSets;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.security.Key;
import java.text.ParseException;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The public keys of a keyset that verify at the moment, the spare included. They are parsed once
 * for each generation of the keyset.
 */
final class PublicKeys implements JWKSource<SecurityContext>, JWSKeySelector<SecurityContext> {

  private final String keyset;
  private final KeysetRegistry keysets;
  private volatile @Nullable Parsed parsed;

  PublicKeys(String keyset, KeysetRegistry keysets) {
    this.keyset = keyset;
    this.keysets = keysets;
  }

  @Override
  public List<JWK> get(JWKSelector selector, @Nullable SecurityContext context) {
    return selector.select(current().keys);
  }

  /**
   * The keys that may have signed a token: of its algorithm, and of its {@code kid} if it has one.
   * An unknown {@code kid} may be that of a key that was imported without it.
   */
  @Override
  public List<? extends Key> selectJWSKeys(JWSHeader header, @Nullable SecurityContext context)
      throws KeySourceException {
    Parsed current = current();
    List<? extends Key> named = current.selector.selectJWSKeys(header, context);
    return named.isEmpty() && current.unnamed != null
        ? current.unnamed.selectJWSKeys(new JWSHeader(header.getAlgorithm()), context)
        : named;
  }

  private Parsed current() {
    KeysetSnapshot snapshot = keysets.snapshot(keyset);
    Parsed last = parsed;
    if (last == null || last.snapshot != snapshot) {
      last = Parsed.of(snapshot);
      parsed = last;
    }
    return last;
  }

  /**
   * @param unnamed selects among the keys that sign without a {@code kid}; null if there are none
   */
  private record Parsed(
      KeysetSnapshot snapshot,
      JWKSet keys,
      JWSKeySelector<SecurityContext> selector,
      @Nullable JWSKeySelector<SecurityContext> unnamed) {

    static Parsed of(KeysetSnapshot snapshot) {
      try {
        JWKSet keys = JWKSet.parse(JwkSets.of(snapshot));
        JWKSet unnamed = JWKSet.parse(JwkSets.withoutKid(snapshot));
        return new Parsed(
            snapshot, keys, selector(keys), unnamed.isEmpty() ? null : selector(unnamed));
      } catch (ParseException ex) {
        throw new IllegalStateException(ex); // Tink wrote it
      }
    }

    private static JWSKeySelector<SecurityContext> selector(JWKSet keys) {
      return new JWSVerificationKeySelector<>(
          keys.getKeys().stream()
              .map(key -> JWSAlgorithm.parse(key.getAlgorithm().getName()))
              .collect(Collectors.toSet()),
          new ImmutableJWKSet<>(keys));
    }
  }
}
