package dev.latchkey.security;

import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.token.JwkSets;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.text.ParseException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The public keys of a keyset that verify at the moment, the spare included. They are parsed once
 * for each generation of the keyset.
 */
final class PublicKeys implements JWKSource<SecurityContext> {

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

  private Parsed current() {
    KeysetSnapshot snapshot = keysets.snapshot(keyset);
    Parsed last = parsed;
    if (last == null || last.snapshot != snapshot) {
      last = Parsed.of(snapshot);
      parsed = last;
    }
    return last;
  }

  private record Parsed(KeysetSnapshot snapshot, JWKSet keys) {

    static Parsed of(KeysetSnapshot snapshot) {
      try {
        return new Parsed(snapshot, JWKSet.parse(JwkSets.of(snapshot)));
      } catch (ParseException ex) {
        throw new IllegalStateException(ex); // Tink wrote it
      }
    }
  }
}
