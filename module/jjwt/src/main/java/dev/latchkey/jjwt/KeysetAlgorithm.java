package dev.latchkey.jjwt;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.internal.token.TokenSigner;
import dev.latchkey.key.live.internal.TokenSignatures;
import io.jsonwebtoken.JwtBuilder;
import io.jsonwebtoken.security.SecureDigestAlgorithm;
import io.jsonwebtoken.security.SecureRequest;
import io.jsonwebtoken.security.SignatureException;
import io.jsonwebtoken.security.VerifySecureDigestRequest;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.util.List;

/** Replaces JJWT's algorithm of the same name, so that the keys stay in the keyset. */
final class KeysetAlgorithm implements SecureDigestAlgorithm<KeyReference.Active, Key> {

  private final String name;
  private final TokenSignatures signatures;

  KeysetAlgorithm(String name, TokenSignatures signatures) {
    this.name = name;
    this.signatures = signatures;
  }

  static List<KeysetAlgorithm> allOf(TokenSignatures signatures) {
    return signatures.algorithms().stream()
        .map(name -> new KeysetAlgorithm(name, signatures))
        .toList();
  }

  @Override
  public String getId() {
    return name;
  }

  /** Signs a token. A failure of the key leaves without the exception that JJWT requires. */
  String sign(JwtBuilder token, TokenSigner signer) throws GeneralSecurityException {
    if (signer.kid() != null) {
      token.header().keyId(signer.kid());
    }
    try {
      return token.signWith(new KeyReference.Active(signer), this).compact();
    } catch (SignatureException ex) {
      if (ex.getCause() instanceof GeneralSecurityException failure) {
        throw failure;
      }
      throw ex;
    }
  }

  @Override
  public byte[] digest(SecureRequest<InputStream, KeyReference.Active> request) {
    byte[] input = input(request);
    try {
      return request.getKey().signer().key().sign(input);
    } catch (GeneralSecurityException ex) {
      throw new SignatureException("The keyset could not sign", ex);
    } catch (RuntimeException ex) { // such as a failure of the security provider
      throw new SignatureException("The keyset could not sign", new GeneralSecurityException(ex));
    }
  }

  @Override
  public boolean verify(VerifySecureDigestRequest<Key> request) {
    if (!(request.getKey() instanceof KeyReference.Named key)) {
      throw new LatchkeyException(
          "A parser of JjwtKeys was given another key, which does not rotate",
          "Remove keyLocator and setSigningKeyResolver after JjwtKeys.parser().");
    }
    return signatures.verify(name, key.kid(), input(request), request.getDigest());
  }

  private static byte[] input(SecureRequest<InputStream, ?> request) {
    try {
      return request.getPayload().readAllBytes();
    } catch (IOException ex) {
      throw new SignatureException("The content of the token cannot be read", ex);
    }
  }
}
