package dev.latchkey.pkcs11.internal;

import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.document.SigningKeys.Listed;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.KeyStoreException;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The key pairs of a token, by label. Java's private keys are only handles of them. */
@AccessesKeyMaterial
record TokenKeyPairs(Token token, TokenSettings settings) {

  /** Java reveals the protection of a token's key in its text only. */
  private static final Pattern EXPOSED = Pattern.compile("not sensitive|, extractable");

  /** A key pair without a certificate, which only the provider that generated it can use. */
  record Generated(String label, KeyPair pair, Provider provider, Instant at) {

    PublicKey publicKey() {
      return pair.getPublic();
    }
  }

  /** Generates a key pair. Its private key never leaves the token. */
  Generated generate(String label, SigningAlgorithm algorithm, Instant now) {
    return token.changingKeys(
        keys -> {
          KeyPairGenerator generator =
              KeyPairGenerator.getInstance(algorithm.keyAlgorithm(), keys.getProvider());
          generator.initialize(algorithm.keyParameters());
          KeyPair pair = generator.generateKeyPair();
          PublicKey inMemory = algorithm.publicKey(pair.getPublic().getEncoded());
          return new Generated(
              label, new KeyPair(inMemory, pair.getPrivate()), keys.getProvider(), now);
        });
  }

  /**
   * Stores the certificate of a key pair, unless an earlier attempt has.
   *
   * @return false if the private key was deleted, or its handle was lost with the connection
   */
  @SuppressWarnings("ReferenceEquality") // providers are maps, and equal if their services are
  boolean certify(Generated key) {
    return token.changingKeys(
        keys -> {
          if (keys.containsAlias(key.label())) {
            return true;
          }
          if (keys.getProvider() != key.provider()) {
            return false;
          }
          Certificate[] chain = {PlaceholderCertificate.of(key.label(), key.publicKey(), key.at())};
          try {
            keys.setKeyEntry(key.label(), key.pair().getPrivate(), null, chain);
            return true;
          } catch (KeyStoreException ex) {
            if (!Ckr.of(ex).equals("CKR_OBJECT_HANDLE_INVALID")) {
              throw ex;
            }
            return Token.load(key.provider(), null).containsAlias(key.label());
          }
        });
  }

  /** The key pairs whose labels begin with a text. */
  List<Listed> list(String prefix) {
    return token.withKeys(
        keys -> {
          List<Listed> found = new ArrayList<>();
          for (String label : Collections.list(keys.aliases())) {
            if (label.startsWith(prefix)
                && keys.getCertificate(label) instanceof X509Certificate certificate
                && keys.isKeyEntry(label)) {
              found.add(
                  new Listed(
                      label,
                      certificate.getPublicKey(),
                      certificate.getNotBefore().toInstant(),
                      null,
                      exportable(label, keys)));
            }
          }
          return found;
        });
  }

  private static @Nullable String exportable(String label, KeyStore keys)
      throws GeneralSecurityException {
    return EXPOSED.matcher(String.valueOf(keys.getKey(label, null))).find()
        ? "Key %s in the HSM is extractable or not sensitive.\nMake the token enforce both protections, and replace the key with the action 'compromise', which rejects all its signatures."
            .formatted(label)
        : null;
  }

  /** Signs a message; empty if the token has no such key. */
  Optional<byte[]> sign(String label, SigningAlgorithm algorithm, byte[] message) {
    return token.withKeyIfPresent(
        label,
        (provider, key) -> {
          Signature signature = signature(algorithm, provider);
          signature.initSign((PrivateKey) key);
          signature.update(
              algorithm.scheme() == SigningAlgorithm.Scheme.ECDSA
                  ? algorithm.digest(message)
                  : message);
          return signature.sign();
        });
  }

  private static Signature signature(SigningAlgorithm algorithm, Provider provider)
      throws GeneralSecurityException {
    int bits = algorithm.hashSize();
    return switch (algorithm.scheme()) {
      case ECDSA -> Signature.getInstance("NONEwithECDSA", provider);
      case RSA_PKCS1 -> Signature.getInstance("SHA" + bits + "withRSA", provider);
      case RSA_PSS -> {
        String hash = "SHA-" + bits;
        Signature pss = Signature.getInstance("RSASSA-PSS", provider);
        pss.setParameter(
            new PSSParameterSpec(hash, "MGF1", new MGF1ParameterSpec(hash), bits / 8, 1));
        yield pss;
      }
      case ED25519 -> throw new GeneralSecurityException("Java's provider lacks Ed25519");
    };
  }

  /** Deletes the private key, and then its certificate. */
  void delete(String label) {
    token.forget(label);
    token.changingKeys(
        keys -> {
          keys.deleteEntry(label);
          return label;
        });
  }
}
