package dev.latchkey.key.envelope.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.subtle.Bytes;
import com.google.crypto.tink.subtle.Random;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.NewerFormatException;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EnvelopeAeadTests {

  private static final byte[] BOUND = "where it belongs".getBytes(UTF_8);

  private final FixedKek kek = new FixedKek();
  private final EnvelopeAead aead = new EnvelopeAead("test", kek);

  /** Recorded once. The format must open for as long as there are documents. */
  @Test
  void opensARecordedEnvelope() throws GeneralSecurityException {
    String header =
        """
        {"format":1,"kms":"test","key":"keys/1","material":"2","dataKey":"AQEBAQEBAQEBAQEBduCLtJS66gnZ3dYqfDp+PrjqBucMgi0EQChZeXqpKKQm9KE9uKA+r2WRMRt7YLqX"}
        """;
    byte[] sealed = Base64.getDecoder().decode("AgICAgICAgICAgIC+ghy3sCqVC+hhy/bJ98dh5elmY8KUakY");

    assertThat(aead.decrypt(Bytes.concat(header.getBytes(UTF_8), sealed), BOUND))
        .asString(UTF_8)
        .isEqualTo("a keyset");
  }

  @Test
  void namesTheKeyInTheClear() throws GeneralSecurityException {
    assertThat(new String(aead.encrypt("a keyset".getBytes(UTF_8), BOUND), UTF_8))
        .startsWith(
            "{\"format\":1,\"kms\":\"test\",\"key\":\"keys/1\",\"material\":\"2\",\"dataKey\":\"");
  }

  @Test
  void refusesNullAsHeader() {
    assertThatThrownBy(() -> aead.decrypt("null\n".getBytes(UTF_8), BOUND))
        .isInstanceOf(GeneralSecurityException.class);
  }

  @Test
  void refusesAChangedHeader() throws GeneralSecurityException {
    String envelope = new String(aead.encrypt(new byte[0], BOUND), ISO_8859_1);

    assertThatThrownBy(
            () -> aead.decrypt(envelope.replace("keys/1", "keys/2").getBytes(ISO_8859_1), BOUND))
        .isInstanceOf(GeneralSecurityException.class);
  }

  @Test
  void usesEachDataKeyOnceAndOverwritesIt() throws GeneralSecurityException {
    for (int i = 0; i < 10; i++) {
      aead.encrypt("a keyset".getBytes(UTF_8), BOUND);
    }

    assertThat(kek.wrapped).hasSize(10);
    assertThat(kek.last).containsOnly(0);
  }

  @Test
  void saysThatAnotherKmsWrappedTheEnvelope() throws GeneralSecurityException {
    byte[] envelope = aead.encrypt(new byte[0], BOUND);

    assertThatThrownBy(() -> new EnvelopeAead("other", kek).decrypt(envelope, BOUND))
        .isInstanceOf(LatchkeyException.class)
        .hasMessage("A keyset is wrapped by key keys/1 of the KMS type test, not other")
        .extracting(ex -> ((LatchkeyException) ex).action())
        .asString()
        .contains("To replace it, import the keyset");
  }

  @Test
  void saysThatALaterVersionWroteTheEnvelope() {
    assertThatThrownBy(() -> aead.decrypt("{\"format\":2,\"new\":{}}\n".getBytes(UTF_8), BOUND))
        .isInstanceOf(NewerFormatException.class)
        .hasMessage("A keyset is wrapped in format 2; this version of Latchkey reads format 1");
  }

  /** A KMS with one key, whose 32 bytes are all 7. */
  private static final class FixedKek implements DataKeys {

    private final Set<String> wrapped = new HashSet<>();
    private byte[] last = {1};

    @Override
    public DataKey generate(byte[] associatedData) throws GeneralSecurityException {
      last = Random.randBytes(32);
      wrapped.add(Arrays.toString(last));
      return new DataKey(last, "keys/1", "2", key().encrypt(last, associatedData));
    }

    @Override
    public byte[] unwrap(WrappedKey wrapped, byte[] associatedData)
        throws GeneralSecurityException {
      return key().decrypt(wrapped.dataKey(), associatedData);
    }

    private static AesGcmJce key() throws GeneralSecurityException {
      byte[] key = new byte[32];
      Arrays.fill(key, (byte) 7);
      return new AesGcmJce(key);
    }
  }
}
