package dev.latchkey.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.document.SigningKeys.Listed;
import java.security.GeneralSecurityException;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests an implementation of {@link SigningKeys}. Each test uses keysets of its own, so all tests
 * can share a KMS.
 *
 * @since 0.1
 */
public abstract class SigningKeysContract extends OperatorContract {

  private static final SigningAlgorithm ES256 = SigningAlgorithm.ECDSA_P256_SHA256;

  private static final byte[] MESSAGE = "header.claims".getBytes(UTF_8);

  private final KeysetId keyset = newKeyset();

  /** Returns the signing keys to test. A test calls this method several times, for the same KMS. */
  protected abstract SigningKeys keys();

  /**
   * Returns the algorithms to test if the KMS supports them. Large RSA keys take seconds to create.
   */
  protected Stream<SigningAlgorithm> algorithms() {
    return Stream.of(SigningAlgorithm.values());
  }

  /** Returns whether the KMS signs an empty message. If it does not, it must refuse the message. */
  protected boolean signsEmptyMessage(SigningAlgorithm algorithm) {
    return true;
  }

  @BeforeEach
  final void prepareKeyset() {
    prepare(keyset);
  }

  @Test
  void signsWithEachSupportedAlgorithm() {
    assertThat(algorithms().filter(keys()::supports))
        .isNotEmpty()
        .allSatisfy(
            algorithm -> {
              SigningKey key = create(algorithm);

              assertThat(key.algorithm()).isEqualTo(algorithm);
              assertThat(size(key)).isEqualTo(algorithm.keySize());
              assertThat(signs(key, MESSAGE)).as("signature of %s", algorithm).isTrue();
              if (signsEmptyMessage(algorithm)) {
                assertThat(signs(key, new byte[0])).as("empty message, %s", algorithm).isTrue();
              } else {
                assertThatThrownBy(() -> signs(key, new byte[0]))
                    .isInstanceOf(LatchkeyException.class);
              }
              assertThat(keys().list(keyset, algorithm, List.of(key)))
                  .anyMatch(listed -> listed.is(key));
              assertThat(keys().list(keyset, algorithm)).anyMatch(listed -> listed.is(key));
            });
  }

  @Test
  void signsAMessageThatIsLargerThanARequest() {
    assertThat(signs(create(ES256), new byte[40 * 1024 * 1024])).isTrue();
  }

  @Test
  void signsWithTheGivenKeyWhenThereIsANewerOne() {
    SigningKey first = create(ES256);
    SigningKey second = create(ES256);

    assertThat(second.publicKey()).isNotEqualTo(first.publicKey());
    assertThat(second.reference()).isNotEqualTo(first.reference());
    assertThat(signs(first, MESSAGE)).isTrue();
    assertThat(signs(second, MESSAGE)).isTrue();
  }

  @Test
  void signsOnSeveralThreads() {
    SigningKey key = create(ES256);

    assertThat(IntStream.range(0, 32).parallel().mapToObj(i -> signs(key, new byte[i])))
        .containsOnly(true);
  }

  @Test
  void listsTheKeysOfOneKeysetOldestFirst() {
    KeysetId other = new KeysetId(keyset.owner(), keyset.name() + "-other");
    prepare(other);
    assertThat(keys().list(keyset, ES256)).isEmpty();
    List<SigningKey> created = Stream.generate(() -> create(ES256)).limit(11).toList();
    SigningKey foreign = withOperator(other, () -> keys().create(other, ES256));

    List<Listed> listed = keys().list(keyset, ES256);

    assertThat(listed)
        .zipSatisfy(created, (each, key) -> assertThat(each.is(key)).isTrue())
        .allMatch(each -> each.disabled() == null && each.exportable() == null)
        .allMatch(each -> each.publicKey() != null)
        .noneMatch(each -> each.is(foreign));
  }

  @Test
  void destroysAKeyAndKeepsThoseThatAreNeeded() {
    SigningKey old = create(ES256);
    SigningKey active = create(ES256);

    Erased erased = destroy(old, active);

    assertThat(erased.evidence()).isNotEmpty();
    assertThat(keys().list(keyset, ES256)).noneMatch(listed -> listed.is(old));
    assertThatThrownBy(() -> keys().sign(keyset, old, MESSAGE))
        .isInstanceOf(LatchkeyException.class);
    assertThat(signs(active, MESSAGE)).isTrue();
    assertThat(destroy(old, active).evidence()).as("repeated after a crash").isNotEmpty();
  }

  @Test
  void destroysTheOnlyKey() {
    SigningKey key = create(ES256);

    destroy(key);

    assertThat(keys().list(keyset, ES256)).noneMatch(listed -> listed.is(key));
  }

  @Test
  void neverDestroysAnOlderKeyThatIsNeeded() {
    SigningKey active = create(ES256);
    SigningKey compromised = create(ES256);
    SigningKey next = create(ES256);

    try {
      keys().destroy(keyset, compromised, List.of(active, next));
    } catch (OperatorNeededException ex) {
      if (!ex.commands().isEmpty()) {
        operate(keyset, ex);
      }
    }

    assertThat(signs(active, MESSAGE)).isTrue();
    assertThat(signs(next, MESSAGE)).isTrue();
  }

  @Test
  void doesNotDestroyAnotherKeyWithTheSameReference() {
    SigningKey present = create(ES256);
    SigningKey lost = new SigningKey(present.reference(), ES256, create(ES256).publicKey());

    destroy(lost);

    assertThat(signs(present, MESSAGE)).isTrue();
  }

  @Test
  void keepsOtherKeysWhenOneIsDiscarded() {
    SigningKey active = create(ES256);
    SigningKey unused = create(ES256);

    keys().discard(keyset, unused);

    assertThat(signs(active, MESSAGE)).isTrue();
  }

  private SigningKey create(SigningAlgorithm algorithm) {
    return withOperator(keyset, () -> keys().create(keyset, algorithm));
  }

  private Erased destroy(SigningKey key, SigningKey... needed) {
    return withOperator(keyset, () -> keys().destroy(keyset, key, List.of(needed)));
  }

  private boolean signs(SigningKey key, byte[] message) {
    try {
      Signature verifier = key.algorithm().newSignature();
      verifier.initVerify(key.publicKey());
      verifier.update(message);
      return verifier.verify(keys().sign(keyset, key, message));
    } catch (GeneralSecurityException ex) {
      throw new AssertionError("The signature of %s is malformed".formatted(key), ex);
    }
  }

  private static int size(SigningKey key) {
    return switch (key.publicKey()) {
      case RSAPublicKey rsa -> rsa.getModulus().bitLength();
      case ECPublicKey ec -> ec.getParams().getCurve().getField().getFieldSize();
      default -> SigningAlgorithm.ED25519.keySize();
    };
  }

  private static KeysetId newKeyset() {
    return new KeysetId("shop", "tokens-" + UUID.randomUUID().toString().substring(0, 8));
  }
}
