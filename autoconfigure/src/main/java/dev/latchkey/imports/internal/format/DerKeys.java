package dev.latchkey.imports.internal.format;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.springframework.boot.ssl.pem.PemContent;

/**
 * Reads the bytes of a private key, and distinguishes a wrong password from the other causes of
 * failure.
 */
@AccessesKeyMaterial
final class DerKeys {

  /** The labels of PKCS#1, SEC1 and PKCS#8, in the order in which Spring Boot prefers them. */
  private static final List<String> LABELS =
      List.of("RSA PRIVATE KEY", "EC PRIVATE KEY", "PRIVATE KEY");

  /** The object identifier of a prime field, which a key on a named curve does not contain. */
  private static final String PRIME_FIELD = "06072a8648ce3d0101";

  private static final String ENCRYPT_AGAIN =
      "and import NEW: openssl pkey -aes256 -in OLD -out NEW";

  private final KeySource source;

  DerKeys(KeySource source) {
    this.source = source;
  }

  /**
   * Returns the rank of a PEM label. Of several keys in a PEM file, Spring Boot reads the first
   * with the lowest rank.
   */
  static int rank(String label) {
    return LABELS.contains(label) ? LABELS.indexOf(label) : LABELS.size();
  }

  /** An unencrypted key in PKCS#1, SEC1 or PKCS#8. */
  static Optional<Key> parse(byte[] der) {
    return isComplete(der)
        ? LABELS.stream().flatMap(label -> parse(der, label).stream()).findFirst()
        : Optional.empty();
  }

  private static Optional<Key> parse(byte[] der, String label) {
    String pem =
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----"
            .formatted(label, Base64.getEncoder().encodeToString(der));
    try {
      return Optional.ofNullable(PemContent.of(pem).getPrivateKey());
    } catch (RuntimeException ex) {
      return Optional.empty();
    }
  }

  /** Whether the bytes are at least as long as the sequence that they begin with. */
  static boolean isComplete(byte[] der) {
    if (der.length < 5 || der[0] != 0x30) {
      return false;
    }
    int lengthBytes = der[1] < 0 ? der[1] & 0x7F : 0;
    return lengthBytes <= 3
        && der.length
            >= 2
                + lengthBytes
                + (der[1] < 0 ? new BigInteger(1, der, 2, lengthBytes).intValue() : der[1]);
  }

  /** A key in encrypted PKCS#8. */
  Key decrypt(byte[] der) {
    if (!isComplete(der)) {
      throw damaged();
    }
    String password = source.options().password();
    if (password == null) {
      throw wrongPassword();
    }
    EncryptedPrivateKeyInfo encrypted;
    Cipher cipher;
    try {
      encrypted = new EncryptedPrivateKeyInfo(der);
      String name = encrypted.getAlgName();
      cipher = Cipher.getInstance(name);
      cipher.init(
          Cipher.DECRYPT_MODE,
          key(SecretKeyFactory.getInstance(name), password),
          encrypted.getAlgParameters());
    } catch (IOException | GeneralSecurityException | IllegalArgumentException ex) {
      throw unsupportedCipher();
    }
    try {
      byte[] plain = cipher.doFinal(encrypted.getEncryptedData());
      return parse(plain)
          .orElseThrow(() -> isComplete(plain) ? unreadable(plain) : wrongPassword());
    } catch (GeneralSecurityException ex) {
      throw wrongPassword();
    }
  }

  private Key key(SecretKeyFactory factory, String password) {
    try {
      return factory.generateSecret(new PBEKeySpec(password.toCharArray()));
    } catch (GeneralSecurityException ex) {
      throw source.refuse(
          "cannot be opened: this Java runtime accepts only printable ASCII in import-password",
          "Remove any line break from the password, or encrypt the key with another password, "
              + ENCRYPT_AGAIN);
    }
  }

  private static boolean hasExplicitCurve(byte[] der) {
    return HexFormat.of().formatHex(der).contains(PRIME_FIELD);
  }

  LatchkeyException unreadable(byte[] der) {
    if (!isComplete(der)) {
      return damaged();
    }
    return hasExplicitCurve(der)
        ? source.refuse(
            "contains a key with the parameters of its curve instead of the name",
            "Convert it, and import NEW: openssl ec -param_enc named_curve -in OLD -out NEW")
        : source.refuse(
            "contains a private key that is damaged, or is not for RSA or a NIST curve",
            "Export the key again. To see its type: openssl pkey -noout -text_pub -in OLD");
  }

  LatchkeyException unsupportedCipher() {
    return source.refuse(
        "is encrypted in a way that this Java runtime cannot decrypt, for example with 3DES or a 'DEK-Info' header",
        "Encrypt it again with the password in %1$s.import-password, " + ENCRYPT_AGAIN);
  }

  LatchkeyException wrongPassword() {
    return source.refuse(
        source.options().password() == null
            ? "needs a password"
            : "does not open with import-password",
        "Set %1$s.import-password, which may be a reference.");
  }

  LatchkeyException damaged() {
    return source.refuse(
        "contains a key that is incomplete or damaged",
        "Copy the whole key again. In a properties file, write each line break of a PEM key as \\n.");
  }

  LatchkeyException notPrivate() {
    return source.refuse(
        "contains no private key", "Name the private key, not a public key or a certificate.");
  }
}
