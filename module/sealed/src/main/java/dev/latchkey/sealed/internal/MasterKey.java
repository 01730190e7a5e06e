package dev.latchkey.sealed.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.subtle.AesGcmJce;
import com.google.crypto.tink.subtle.Hkdf;
import com.google.crypto.tink.util.SecretBytes;
import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.NewFile;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.math.BigInteger;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.KeyAgreement;

/**
 * The one secret of an environment: 256 random bits, from which one key is derived for each
 * purpose. Its text is {@code lkm1_ID_SECRET}, where the ID is also the checksum.
 */
@AccessesKeyMaterial
public final class MasterKey {

  /** The text of a key, with its ID and its secret as groups. */
  public static final Pattern TEXT = Pattern.compile("(?i)lkm1_([0-9a-f]{8})_([0-9a-f]{64})");

  private static final int BYTES = 32;

  private static final String SEALED_FILE = "sealed file";

  private final SecretBytes secret;

  private final SealingKey sealingKey;

  private MasterKey(SecretBytes secret) {
    this.secret = secret;
    this.sealingKey = derive(secret, SEALED_FILE, MasterKey::publicKeyOf);
  }

  public static MasterKey generate() {
    return new MasterKey(SecretBytes.randomBytes(BYTES));
  }

  /** Parses the text of one key; empty if it is mistyped. */
  static Optional<MasterKey> parse(String text) {
    Matcher parts = TEXT.matcher(text);
    if (!parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(new MasterKey(secret(HexFormat.of().parseHex(parts.group(2)))))
        .filter(key -> key.id().equalsIgnoreCase(parts.group(1)));
  }

  /** Names the key in messages and documents. It is not secret. */
  public String id() {
    return sealingKey.id();
  }

  /** Writes the key to a new file that only its owner can read. */
  public void save(Path file) {
    NewFile.writeForOwner(file, (text() + "\n").getBytes(UTF_8));
  }

  /** The key itself, as its file and the variable contain it. */
  @AccessesKeyMaterial
  public String text() {
    return "lkm1_%s_%s"
        .formatted(
            id(), HexFormat.of().formatHex(secret.toByteArray(InsecureSecretKeyAccess.get())));
  }

  SealingKey sealingKey() {
    return sealingKey;
  }

  /** Decrypts the values of a sealed file. */
  HybridDecrypt unsealing() {
    return derive(secret, SEALED_FILE, key -> sealingKey.decryptionWith(secret(key)));
  }

  /**
   * Wraps the data keys of one keyset. This key is symmetric: with the public key, any writer of
   * the store could plant a keyset.
   */
  Aead wrapping(KeysetId keyset) {
    return derive(secret, "keyset %s/%s".formatted(keyset.owner(), keyset.name()), AesGcmJce::new);
  }

  /** Multiplies the base point, as in RFC 7748, section 6.1. */
  private static SealingKey publicKeyOf(byte[] privateKey) throws GeneralSecurityException {
    KeyFactory keys = KeyFactory.getInstance("XDH");
    KeyAgreement product = KeyAgreement.getInstance("XDH");
    product.init(
        keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, privateKey)));
    product.doPhase(
        keys.generatePublic(new XECPublicKeySpec(NamedParameterSpec.X25519, BigInteger.valueOf(9))),
        true);
    return SealingKey.of(product.generateSecret());
  }

  private static <T> T derive(SecretBytes secret, String purpose, Use<T> use) {
    byte[] master = secret.toByteArray(InsecureSecretKeyAccess.get());
    byte[] derived = new byte[0];
    try {
      byte[] info = ("latchkey master key 1: " + purpose).getBytes(UTF_8);
      derived = Hkdf.computeHkdf("HMACSHA256", master, new byte[0], info, BYTES);
      return use.apply(derived);
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "A master key cannot be used in this Java runtime",
          "Use a runtime with X25519 and AES-GCM, outside of FIPS mode.",
          ex);
    } finally {
      Arrays.fill(master, (byte) 0);
      Arrays.fill(derived, (byte) 0);
    }
  }

  private static SecretBytes secret(byte[] bytes) {
    return SecretBytes.copyFrom(bytes, InsecureSecretKeyAccess.get());
  }

  @Override
  public String toString() {
    return "MasterKey[id=%s]".formatted(id());
  }

  /** Uses a derived key, which is overwritten afterwards. */
  @FunctionalInterface
  private interface Use<T> {
    T apply(byte[] key) throws GeneralSecurityException;
  }
}
