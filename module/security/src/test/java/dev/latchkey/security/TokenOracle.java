package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jwt.SignedJWT;
import dev.latchkey.key.internal.KeyIds;
import java.security.GeneralSecurityException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Each token that is returned verifies with Nimbus against the JWK set of each instance, and keeps
 * doing so unless an operator revokes its key. Each failure to sign shows in {@code attention}.
 */
final class TokenOracle {

  private final Map<String, String> tokenByKid = new LinkedHashMap<>();
  private final Set<String> revoked = new HashSet<>();

  /** The pairs of a token and a public key that Nimbus has accepted. */
  private final Set<List<Object>> accepted = new HashSet<>();

  int failures;

  void revoke(long key) {
    revoked.add(KeyIds.kid(key));
  }

  /** Lets each instance sign, and returns how many of them did. */
  int check(List<Issuer> instances) throws ParseException, JOSEException {
    int signed = 0;
    List<JWKSet> published = new ArrayList<>();
    for (Issuer each : instances) {
      published.add(each.jwkSet());
    }
    for (Issuer each : instances) {
      try {
        String token = each.sign();
        verify(token, each.jwkSet());
        tokenByKid.put(SignedJWT.parse(token).getHeader().getKeyID(), token);
        signed++;
      } catch (GeneralSecurityException ex) {
        failures++;
        assertThat(each.attention()).anyMatch(text -> text.contains(ex.getMessage()));
      }
    }
    tokenByKid.keySet().removeAll(revoked);
    for (String token : tokenByKid.values()) {
      for (JWKSet keys : published) {
        verify(token, keys);
      }
    }
    return signed;
  }

  private void verify(String token, JWKSet keys) throws ParseException, JOSEException {
    SignedJWT parsed = SignedJWT.parse(token);
    JWK key = keys.getKeyByKeyId(parsed.getHeader().getKeyID());
    assertThat(key).as("the published key of %s", parsed.getHeader()).isNotNull();
    if (accepted.add(List.of(token, key))) {
      assertThat(
              parsed.verify(
                  new DefaultJWSVerifierFactory()
                      .createJWSVerifier(parsed.getHeader(), ((AsymmetricJWK) key).toPublicKey())))
          .as("Nimbus verifies the token of %s", parsed.getHeader())
          .isTrue();
    }
  }
}
