package dev.latchkey.jjwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.crypto.tink.jwt.JwtPublicKeyVerify;
import com.google.crypto.tink.jwt.JwtValidator;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeyUsage;
import dev.latchkey.key.KeysetAccess;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.internal.TinkKeys;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.test.internal.RotatingKeyset;
import io.jsonwebtoken.JwtBuilder;
import io.jsonwebtoken.JwtException;
import io.jsonwebtoken.Jwts;
import io.jsonwebtoken.security.SignatureException;
import java.security.GeneralSecurityException;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import javax.crypto.SecretKey;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class JjwtKeysTests {

  private static final String KEYSET = RotatingKeyset.ID.name();

  private final RotatingKeyset keyset = new RotatingKeyset("JWT_ES256");
  private final JjwtKeys keys = new JjwtKeys(KEYSET, keyset.registry());

  @Test
  void createsKeysForATestThatAcceptOnlyTheirOwnTokens() {
    JjwtKeys random = JjwtKeys.random();
    String token = random.sign(alice());

    assertThat(subject(random, token)).isEqualTo("alice");
    assertThatExceptionOfType(SignatureException.class)
        .isThrownBy(() -> subject(JjwtKeys.random(), token));
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> JjwtKeys.random("ED25519"))
        .withMessageContaining("ED25519");
  }

  @Test
  void replacesTheKeyAndTheKidOfABuilderThatIsKept() throws GeneralSecurityException {
    JwtBuilder kept = alice().header().keyId("mine").and().signWith(Jwts.SIG.HS256.key().build());
    String before = keys.sign(kept);
    long first = keyset.primaryKeyId();
    keyset.rotate();
    keyset.edit(editor -> editor.bring(first, KeyState.COMPROMISED));

    JwtPublicKeyVerify tink = keyset.registry().primitive(KEYSET, JwtPublicKeyVerify.class);
    JwtValidator validator = JwtValidator.newBuilder().allowMissingExpiration().build();
    assertThat(tink.verifyAndDecode(keys.sign(kept), validator).getSubject()).isEqualTo("alice");
    assertThatExceptionOfType(SignatureException.class).isThrownBy(() -> subject(keys, before));
  }

  @Test
  void refusesAParserWithAnotherKey() {
    SecretKey old = Jwts.SIG.HS256.key().build();
    String token = keys.sign(alice());

    assertThatIllegalStateException().isThrownBy(() -> keys.parser().verifyWith(old).build());
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> keys.parser().keyLocator(header -> old).build().parse(token))
        .withMessageContaining("another key");
  }

  @Test
  void signsDetachedContent() {
    byte[] content = new byte[20_000];
    String token = keys.sign(Jwts.builder().content(content).encodePayload(false));

    assertThat(keys.parser().build().parseSignedContent(token, content).getPayload())
        .isEqualTo(content);
    content[19_999] = 1;
    assertThatExceptionOfType(SignatureException.class)
        .isThrownBy(() -> keys.parser().build().parseSignedContent(token, content));
  }

  @Test
  void countsEachUseOnce() {
    subject(keys, keys.sign(alice()));

    assertThat(keyset.registry().usage(KEYSET).usage())
        .containsEntry(keyset.primaryKeyId(), new KeyUsage(1, 1, null));
  }

  @Test
  void fetchesAnUnknownKey() {
    KeysetRegistry behind = keyset.behind();
    keyset.rotate();
    keyset.rotate();
    behind.onUnknownKey(
        name -> {
          behind.publish(name, keyset.registry().snapshot(name));
          return true;
        });

    assertThat(subject(new JjwtKeys(KEYSET, behind), keys.sign(alice()))).isEqualTo("alice");
  }

  @Test
  void onlyVerifiesWithThePublicHalf() throws GeneralSecurityException {
    KeysetSnapshot owned = keyset.registry().snapshot(KEYSET);
    KeysetRegistry registry =
        new KeysetRegistry(
            Map.of(KEYSET, PrimitiveFamily.JWT_SIGNATURE), Map.of(KEYSET, KeysetAccess.PUBLIC));
    registry.publish(
        KEYSET,
        new KeysetSnapshot(
            owned.metadata(), TinkKeys.publicHalf(owned.handle()), 1, owned.createdAt()));
    JjwtKeys reader = new JjwtKeys(KEYSET, registry);

    assertThat(subject(reader, keys.sign(alice()))).isEqualTo("alice");
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> reader.sign(alice()))
        .withStackTraceContaining("only the public keys");
  }

  @Test
  void signsInAKmsWhoseOutageIsNotAnExceptionOfJjwt() {
    new ApplicationContextRunner()
        .withUserConfiguration(Takeover.Login.class)
        .withPropertyValues(
            "latchkey.store.type=memory",
            "latchkey.keysets.tokens.template=JWT_ES256",
            "latchkey.keysets.tokens.private-keys=kms")
        .run(
            context -> {
              JjwtKeys remote = context.getBean(Takeover.Login.class).keys;
              String token = remote.sign(alice());
              context
                  .getBean(KeysetRegistry.class)
                  .signer("tokens")
                  .signWith(
                      (key, message) -> {
                        throw new LatchkeyException("The KMS is sealed", "Unseal it.");
                      });

              Throwable failure = catchThrowable(() -> remote.sign(alice()));

              assertThat(failure)
                  .isInstanceOf(LatchkeyException.class)
                  .asString()
                  .contains("Keyset tokens", "is sealed", "Unseal it.");
              assertThat(Stream.iterate(failure, Objects::nonNull, Throwable::getCause))
                  .as("Spring's exception handlers also match causes")
                  .noneMatch(JwtException.class::isInstance);
              assertThat(subject(remote, token)).isEqualTo("alice");
            });
  }

  private static JwtBuilder alice() {
    return Jwts.builder().subject("alice");
  }

  private static String subject(JjwtKeys keys, String token) {
    return keys.parser().build().parseSignedClaims(token).getPayload().getSubject();
  }
}
