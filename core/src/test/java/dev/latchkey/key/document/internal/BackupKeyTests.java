package dev.latchkey.key.document.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import com.google.crypto.tink.hybrid.HpkeParameters;
import com.google.crypto.tink.hybrid.HpkePrivateKey;
import com.google.crypto.tink.hybrid.HpkePublicKey;
import com.google.crypto.tink.util.Bytes;
import com.google.crypto.tink.util.SecretBytes;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.internal.TinkKeys;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackupKeyTests {

  private final Backup backup =
      new Backup(Instant.EPOCH, "shop", List.of(), Map.of(), Map.of(), List.of());

  @Test
  void acceptsAPublicKeyThatNeedsAProviderButSealsNothingWithIt() throws GeneralSecurityException {
    BackupKey key = BackupKey.parsePublic(json(xWing().getPublicKeysetHandle()), "The key");

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> key.seal(backup))
        .withMessageContaining("`latchkey backup recover` could not open the file");
  }

  @Test
  void namesTheMissingProviderOfAnIntactPrivateKey() throws GeneralSecurityException {
    String key = json(xWing());

    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> BackupKey.parsePrivate(key, "The key").open(new byte[2000], "The file"))
        .withMessageContaining("needs a security provider that this process lacks");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "DHKEM_X25519_HKDF_SHA256_HKDF_SHA256_CHACHA20_POLY1305",
        "DHKEM_P256_HKDF_SHA256_HKDF_SHA256_AES_256_GCM",
        "DHKEM_P384_HKDF_SHA384_HKDF_SHA384_AES_256_GCM",
        "DHKEM_P521_HKDF_SHA512_HKDF_SHA512_AES_256_GCM",
        "ECIES_P256_HKDF_HMAC_SHA256_AES128_GCM"
      })
  void opensWhatItSealsWithOtherKeysOfTheJdk(String template) throws GeneralSecurityException {
    KeysetHandle keys =
        KeysetHandle.generateNew(
            TinkKeys.parameters(KeysetTemplate.of(template)), RegistryConfiguration.get());

    byte[] file = BackupKey.parsePublic(json(keys.getPublicKeysetHandle()), "The key").seal(backup);

    assertThat(BackupKey.parsePrivate(json(keys), "The key").open(file, "The file"))
        .isEqualTo(backup);
  }

  /** Only a provider can generate such a key, so this one has only the right lengths. */
  @AccessesPartialKey
  private static KeysetHandle xWing() throws GeneralSecurityException {
    TinkKeys.register(PrimitiveFamily.HYBRID);
    HpkeParameters parameters =
        HpkeParameters.builder()
            .setKemId(HpkeParameters.KemId.X_WING)
            .setKdfId(HpkeParameters.KdfId.HKDF_SHA256)
            .setAeadId(HpkeParameters.AeadId.AES_256_GCM)
            .setVariant(HpkeParameters.Variant.TINK)
            .build();
    HpkePrivateKey key =
        HpkePrivateKey.create(
            HpkePublicKey.create(parameters, Bytes.copyFrom(new byte[1216]), 7),
            SecretBytes.randomBytes(32));
    return KeysetHandle.newBuilder().addEntry(KeysetHandle.importKey(key).makePrimary()).build();
  }

  private static String json(KeysetHandle keys) throws GeneralSecurityException {
    return TinkJsonProtoKeysetFormat.serializeKeyset(
        keys, RegistryConfiguration.get(), InsecureSecretKeyAccess.get());
  }
}
