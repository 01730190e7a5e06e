package dev.latchkey.awskms.internal;

import dev.latchkey.internal.UnsignableMessageException;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.kms.model.MessageType;
import software.amazon.awssdk.services.kms.model.SignRequest;

/** The algorithms of Latchkey in the terms of AWS KMS. By name, since older SDKs lack Ed25519. */
final class SigningSpecs {

  private static final int MAX_MESSAGE_BYTES = 4096;

  private SigningSpecs() {}

  /** Whether AWS KMS supports an algorithm. AWS has one hash function for each curve. */
  static boolean supports(SigningAlgorithm algorithm) {
    return algorithm != SigningAlgorithm.ECDSA_P384_SHA512;
  }

  static String keySpec(SigningAlgorithm algorithm) {
    return switch (algorithm.scheme()) {
      case ECDSA -> "ECC_NIST_P" + algorithm.keySize();
      case RSA_PKCS1, RSA_PSS -> "RSA_" + algorithm.keySize();
      case ED25519 -> "ECC_NIST_EDWARDS25519";
    };
  }

  static SignRequest request(SigningKey key, byte[] message) {
    SigningAlgorithm algorithm = key.algorithm();
    boolean isWhole = algorithm == SigningAlgorithm.ED25519;
    if (isWhole && (message.length == 0 || message.length > MAX_MESSAGE_BYTES)) {
      throw new UnsignableMessageException(
          "AWS KMS signs 1 to 4,096 bytes with Ed25519, but the message has %s"
              .formatted(message.length),
          "Use a template for ECDSA or RSA, such as ECDSA_P256: those sign messages of any length.");
    }
    String scheme =
        switch (algorithm.scheme()) {
          case ECDSA -> "ECDSA";
          case RSA_PKCS1 -> "RSASSA_PKCS1_V1_5";
          case RSA_PSS -> "RSASSA_PSS";
          case ED25519 -> "ED25519";
        };
    return SignRequest.builder()
        .keyId(key.reference())
        .signingAlgorithm(scheme + "_SHA_" + algorithm.hashSize())
        .messageType(isWhole ? MessageType.RAW : MessageType.DIGEST)
        .message(SdkBytes.fromByteArray(isWhole ? message : algorithm.digest(message)))
        .build();
  }
}
