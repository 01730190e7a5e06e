package dev.latchkey.security;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.jwt.JwtMac;
import com.google.crypto.tink.jwt.JwtPublicKeySign;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.latchkey.key.live.internal.KeysetRegistry;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/** Creates Spring Security's types for keysets, by the name of the keyset. */
final class SecurityBeans {

  private final KeysetRegistry keysets;
  private final @Nullable Duration clockSkew;

  SecurityBeans(KeysetRegistry keysets, @Nullable Duration clockSkew) {
    this.keysets = keysets;
    this.clockSkew = clockSkew;
  }

  JwtEncoder encoder(String keyset) {
    return new TinkJwtEncoder(keysets.primitive(keyset, JwtPublicKeySign.class)::signAndEncode);
  }

  NimbusJwtDecoder decoder(String keyset) {
    NimbusJwtDecoder decoder =
        new NimbusJwtDecoder(new KeysetJwtProcessor(keysets.tokenSignatures(keyset)));
    decoder.setJwtValidator(TokenValidators.withDefaults(List.of(), clockSkew));
    return decoder;
  }

  JWKSource<SecurityContext> source(String keyset) {
    return new PublicKeys(keyset, keysets);
  }

  JwtEncoder macEncoder(String keyset) {
    return new TinkJwtEncoder(keysets.primitive(keyset, JwtMac.class)::computeMacAndEncode);
  }

  KeysetEncryptors encryptors(String keyset) {
    return new KeysetEncryptors(keysets.primitive(keyset, Aead.class));
  }
}
