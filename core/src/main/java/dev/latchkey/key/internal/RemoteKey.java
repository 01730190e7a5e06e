package dev.latchkey.key.internal;

import com.google.crypto.tink.Key;
import com.google.crypto.tink.Parameters;
import com.google.crypto.tink.PrivateKey;
import com.google.crypto.tink.PublicKeyVerify;
import com.google.crypto.tink.jwt.JwtSignaturePublicKey;
import com.google.crypto.tink.signature.EcdsaParameters.SignatureEncoding;
import com.google.crypto.tink.signature.EcdsaPublicKey;
import com.google.crypto.tink.signature.SignaturePublicKey;
import com.google.crypto.tink.subtle.Bytes;
import com.google.crypto.tink.subtle.EllipticCurves;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetTemplate;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.SigningKeys;
import java.security.GeneralSecurityException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A private key that consists of its public key and a reference into a KMS. Tink accepts it in a
 * keyset next to local keys, so that it has their life cycle, and public halves need no other code.
 */
@AccessesKeyMaterial
@SuppressWarnings("Immutable") // its only state that changes is a cached verifier
public final class RemoteKey extends Key implements PrivateKey {

  private final SigningKey inKms;
  private final Key publicKey;
  private volatile @Nullable PublicKeyVerify verifier;

  private RemoteKey(SigningKey inKms, Key publicKey) {
    this.inKms = inKms;
    this.publicKey = publicKey;
  }

  /**
   * A key of a KMS as a key of a keyset.
   *
   * @throws GeneralSecurityException if the key does not fit the template
   */
  public static RemoteKey of(SigningKey key, KeysetTemplate template, long id)
      throws GeneralSecurityException {
    return new RemoteKey(key, RemotePublicKeys.of(key, TinkKeys.parameters(template), (int) id));
  }

  public SigningKey inKms() {
    return inKms;
  }

  /** The {@code kid} in the header of its tokens, if they have one. */
  public Optional<String> kid() {
    return publicKey instanceof JwtSignaturePublicKey jwt ? jwt.getKid() : Optional.empty();
  }

  /**
   * Signs as a local key of the template does, and verifies the result: after a restore from
   * backup, the KMS may sign with another key and report success.
   *
   * @throws LatchkeyException if the KMS fails, or its signature is invalid
   */
  public byte[] sign(SigningKeys kms, KeysetId keyset, byte[] message) {
    byte[] signed = kms.sign(keyset, inKms, message);
    try {
      SignaturePublicKey key = RemotePublicKeys.forSignatures(publicKey);
      byte[] signature = Bytes.concat(key.getOutputPrefix().toByteArray(), encoded(signed, key));
      verifier(key).verify(signature, message);
      return signature;
    } catch (GeneralSecurityException ex) {
      throw new LatchkeyException(
          "The signature of %s does not verify with the public key in the keyset".formatted(inKms),
          "The KMS now has another key there, for example after a restore from backup. Latchkey"
              + " replaces a lost key. If only some signatures fail, restart the standbys of the"
              + " KMS.",
          ex);
    }
  }

  private byte[] encoded(byte[] der, SignaturePublicKey key) throws GeneralSecurityException {
    if (!(key instanceof EcdsaPublicKey ecdsa)
        || ecdsa.getParameters().getSignatureEncoding().equals(SignatureEncoding.DER)) {
      return der;
    }
    try {
      return EllipticCurves.ecdsaDer2Ieee(der, 2 * Math.ceilDiv(inKms.algorithm().keySize(), 8));
    } catch (IndexOutOfBoundsException ex) {
      throw new GeneralSecurityException("The signature is longer than those of the curve", ex);
    }
  }

  /** Created on first need, since most keys of a keyset never sign again. */
  private PublicKeyVerify verifier(SignaturePublicKey key) throws GeneralSecurityException {
    PublicKeyVerify known = verifier;
    if (known == null) {
      known = RemotePublicKeys.verifier(key);
      verifier = known;
    }
    return known;
  }

  @Override
  public Key getPublicKey() {
    return publicKey;
  }

  @Override
  public Parameters getParameters() {
    return publicKey.getParameters();
  }

  @Override
  public @Nullable Integer getIdRequirementOrNull() {
    return publicKey.getIdRequirementOrNull();
  }

  @Override
  public boolean equalsKey(Key other) {
    return other instanceof RemoteKey remote && publicKey.equalsKey(remote.publicKey);
  }
}
