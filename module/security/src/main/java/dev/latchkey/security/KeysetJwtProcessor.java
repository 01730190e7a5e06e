package dev.latchkey.security;

import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.BadJWSException;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.jwt.proc.BadJWTException;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import dev.latchkey.key.live.internal.TokenSignatures;
import java.text.ParseException;
import org.jspecify.annotations.Nullable;

/** Verifies signatures with the keys of a keyset. Spring's decoder validates types and claims. */
final class KeysetJwtProcessor extends DefaultJWTProcessor<SecurityContext> {

  private final TokenSignatures signatures;

  KeysetJwtProcessor(TokenSignatures signatures) {
    this.signatures = signatures;
  }

  @Override
  public JWTClaimsSet process(SignedJWT token, @Nullable SecurityContext context)
      throws BadJOSEException {
    JWSHeader header = token.getHeader();
    if (header.getCriticalParams() != null) {
      throw new BadJWSException("Signed JWT rejected: Header 'crit' is not supported");
    }
    byte[] signature = token.getSignature().decode();
    // Nimbus skips foreign characters, with which a token would evade a list of revoked tokens.
    boolean canonical = Base64URL.encode(signature).equals(token.getSignature());
    if (!canonical
        || !signatures.verify(
            header.getAlgorithm().getName(),
            header.getKeyID(),
            token.getSigningInput(),
            signature)) {
      throw new BadJWSException("Signed JWT rejected: Invalid signature");
    }
    try {
      return token.getJWTClaimsSet();
    } catch (ParseException ex) {
      throw new BadJWTException(ex.getMessage(), ex);
    }
  }
}
