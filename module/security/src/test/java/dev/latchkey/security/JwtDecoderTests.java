package dev.latchkey.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKMatcher;
import com.nimbusds.jose.jwk.JWKSelector;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.key.internal.token.JwkSets;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.test.internal.RotatingKeyset;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.security.oauth2.jose.jws.MacAlgorithm;
import org.springframework.security.oauth2.jwt.BadJwtException;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.JwtValidationException;
import org.springframework.security.oauth2.jwt.MappedJwtClaimSetConverter;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/** The decoders of keysets for signatures and for message authentication. */
class JwtDecoderTests {

  private static final String KEYSET = RotatingKeyset.ID.name();

  private final RotatingKeyset keys = new RotatingKeyset("JWT_ES256");
  private final SecurityBeans beans = new SecurityBeans(keys.registry(), null);
  private final NimbusJwtDecoder decoder = beans.decoder(KEYSET);
  private final JWKSource<SecurityContext> source = beans.source(KEYSET);

  @Test
  void knowsTheSpareBeforeItSigns() {
    JwtDecoder behind = new SecurityBeans(keys.behind(), null).decoder(KEYSET);

    keys.rotate();

    assertThat(behind.decode(token(beans.encoder(KEYSET)))).isNotNull();
  }

  @Test
  void refusesACompromisedKeyAtTheNextCall() {
    long compromised = keys.primaryKeyId();
    String token = token(beans.encoder(KEYSET));
    assertThat(decoder.decode(token)).isNotNull();

    keys.rotate();
    keys.edit(editor -> editor.bring(compromised, KeyState.COMPROMISED));

    assertThatExceptionOfType(BadJwtException.class).isThrownBy(() -> decoder.decode(token));
  }

  @Test
  void refusesATokenWhoseAlgorithmIsNotThatOfItsKey() throws Exception {
    SignedJWT forged =
        new SignedJWT(
            new JWSHeader.Builder(JWSAlgorithm.HS256).keyID(all().get(0).getKeyID()).build(),
            new JWTClaimsSet.Builder().subject("a").build());
    forged.sign(new MACSigner(all().get(0).toECKey().toPublicKey().getEncoded()));

    assertThatExceptionOfType(BadJwtException.class)
        .isThrownBy(() -> decoder.decode(forged.serialize()));
  }

  @Test
  void convertsClaimsAsSpringsDecoderDoes() {
    decoder.setClaimSetConverter(
        MappedJwtClaimSetConverter.withDefaults(Map.of("sub", subject -> subject + "@b.c")));

    assertThat(decoder.decode(token(beans.encoder(KEYSET))).getSubject()).isEqualTo("a@b.c");
  }

  @Test
  void verifiesWithThePublicHalfOfAKeyset() throws Exception {
    KeysetSnapshot owned = keys.registry().snapshot(KEYSET);
    KeysetRegistry registry =
        new KeysetRegistry(
            Map.of(KEYSET, PrimitiveFamily.JWT_SIGNATURE), Map.of(KEYSET, KeysetAccess.PUBLIC));
    registry.publish(
        KEYSET,
        new KeysetSnapshot(
            owned.metadata(), TinkKeys.publicHalf(owned.handle()), 1, owned.createdAt()));

    assertThat(
            new SecurityBeans(registry, null).decoder(KEYSET).decode(token(beans.encoder(KEYSET))))
        .isNotNull();
  }

  @Test
  void countsWhatItVerifiesSoThatNoKeyInUseEnds() {
    String token = token(beans.encoder(KEYSET));

    decoder.decode(token);

    assertThat(keys.registry().usage(KEYSET).usage().get(keys.primaryKeyId()).processedCount())
        .isEqualTo(1);
  }

  @Test
  void triesAgainWhenAnUnknownKeyWasFetched() {
    SecurityBeans behind = new SecurityBeans(keys.behind(), null);
    KeysetRegistry registry = keys.behind();
    keys.rotate();
    keys.rotate();
    registry.onUnknownKey(
        name -> {
          registry.publish(name, keys.registry().snapshot(name));
          return true;
        });
    String token = token(beans.encoder(KEYSET));

    assertThatExceptionOfType(BadJwtException.class)
        .isThrownBy(() -> behind.decoder(KEYSET).decode(token));
    assertThat(new SecurityBeans(registry, null).decoder(KEYSET).decode(token)).isNotNull();
  }

  @Test
  void reportsAnExpiredTokenAsSpringsDecoderDoes() {
    for (String template : List.of("JWT_ES256", "JWT_HS256")) {
      SecurityBeans expiring = new SecurityBeans(new RotatingKeyset(template).registry(), null);
      boolean mac = template.equals("JWT_HS256");
      Jwt token =
          (mac ? expiring.macEncoder(KEYSET) : expiring.encoder(KEYSET))
              .encode(
                  JwtEncoderParameters.from(
                      JwtClaimsSet.builder().expiresAt(Instant.now().minusSeconds(99)).build()));

      assertThatExceptionOfType(JwtValidationException.class)
          .isThrownBy(() -> expiring.decoder(KEYSET).decode(token.getTokenValue()))
          .withMessageContaining("Jwt expired at");
    }
  }

  @Test
  void authenticatesWithASharedSecret() {
    RotatingKeyset secrets = new RotatingKeyset("JWT_HS256");
    SecurityBeans macs = new SecurityBeans(secrets.registry(), null);
    Jwt token =
        macs.macEncoder(KEYSET)
            .encode(
                JwtEncoderParameters.from(
                    JwtClaimsSet.builder()
                        .subject("a")
                        .notBefore(Instant.now())
                        .expiresAt(Instant.now().plusSeconds(60))
                        .build()));

    secrets.rotate();

    assertThat(token.getHeaders()).containsEntry("alg", MacAlgorithm.HS256);
    assertThat(macs.decoder(KEYSET).decode(token.getTokenValue()).getSubject()).isEqualTo("a");
    JwtDecoder other =
        new SecurityBeans(new RotatingKeyset("JWT_HS256").registry(), null).decoder(KEYSET);
    assertThatExceptionOfType(BadJwtException.class)
        .isThrownBy(() -> other.decode(token.getTokenValue()));
    assertThatExceptionOfType(BadJwtException.class)
        .isThrownBy(() -> other.decode(token(beans.encoder(KEYSET))));
  }

  @Test
  void explainsWhyATokenIsNeverValid() {
    SecurityBeans macs = new SecurityBeans(new RotatingKeyset("JWT_HS256").registry(), null);
    Instant now = Instant.now();
    String token =
        macs.macEncoder(KEYSET)
            .encode(
                JwtEncoderParameters.from(
                    JwtClaimsSet.builder().notBefore(now).expiresAt(now.minusSeconds(99)).build()))
            .getTokenValue();

    assertThatExceptionOfType(BadJwtException.class)
        .isThrownBy(() -> macs.decoder(KEYSET).decode(token))
        .withMessageContaining("Jwt expired at");
  }

  @Test
  void keepsSigningWithoutAKidForVerifiersThatCachedASetWithoutNames() throws Exception {
    RotatingKeyset raw = new RotatingKeyset("JWT_ES256_RAW");
    JWKSet cached = JWKSet.parse(JwkSets.of(raw.registry().snapshot(KEYSET)));

    raw.rotate("JWT_ES256");

    assertThat(
            Takeovers.subject(
                token(new SecurityBeans(raw.registry(), null).encoder(KEYSET)), cached.getKeys()))
        .isEqualTo("a");
  }

  @Test
  void offersPublicKeysOnly() throws Exception {
    List<JWK> offered = all();

    assertThat(offered).as("active key and spare").hasSize(2).noneMatch(JWK::isPrivate);
    assertThat(all().get(0)).as("parsed once").isSameAs(offered.get(0));
    keys.rotate();
    assertThat(all()).hasSize(3);
  }

  private List<JWK> all() throws Exception {
    return source.get(new JWKSelector(new JWKMatcher.Builder().build()), null);
  }

  private static String token(JwtEncoder encoder) {
    return encoder
        .encode(JwtEncoderParameters.from(JwtClaimsSet.builder().subject("a").build()))
        .getTokenValue();
  }
}
