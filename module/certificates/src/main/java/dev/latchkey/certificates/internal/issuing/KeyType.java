package dev.latchkey.certificates.internal.issuing;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The types of key that both the PKI engine and Java's TLS support. */
@AccessesKeyMaterial
public enum KeyType {
  EC_256("ec", 256, "SHA256withECDSA"),
  EC_384("ec", 384, "SHA384withECDSA"),
  EC_521("ec", 521, "SHA512withECDSA"),
  RSA_2048("rsa", 2048, "SHA256withRSA"),
  RSA_3072("rsa", 3072, "SHA256withRSA"),
  RSA_4096("rsa", 4096, "SHA256withRSA"),
  RSA_8192("rsa", 8192, "SHA256withRSA"),
  ED25519("ed25519", 256, "Ed25519");

  private final String family;
  private final int bits;
  private final String signature;

  KeyType(String family, int bits, String signature) {
    this.family = family;
    this.bits = bits;
    this.signature = signature;
  }

  /**
   * The smallest key that a role accepts.
   *
   * @param family the role's {@code key_type}
   * @param bits the role's {@code key_bits}, which is a minimum
   */
  static Optional<KeyType> forRole(String family, int bits) {
    return family.equals("any")
        ? Optional.of(EC_256)
        : Arrays.stream(values())
            .filter(each -> each.family.equals(family) && (each.bits >= bits || each == ED25519))
            .findFirst();
  }

  String signature() {
    return signature;
  }

  /** Creates a key pair in this process. */
  public KeyPair generate() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance(family.toUpperCase(Locale.ROOT));
      if (family.equals("ec")) {
        generator.initialize(new ECGenParameterSpec("secp%sr1".formatted(bits)));
      } else if (family.equals("rsa")) {
        generator.initialize(bits);
      }
      return generator.generateKeyPair();
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "This JVM cannot create a key of type " + this,
          "Use another key type, or add a security provider that supports this one.",
          ex);
    }
  }

  /** Returns the value of the property {@code key-type}, such as {@code ec-256}. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
