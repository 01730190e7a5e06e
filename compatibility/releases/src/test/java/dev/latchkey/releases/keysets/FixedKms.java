package dev.latchkey.releases.keysets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.Aead;
import com.google.crypto.tink.KmsClient;
import com.google.crypto.tink.subtle.AesGcmJce;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.envelope.TinkKms;
import dev.latchkey.store.KmsProvider;
import dev.latchkey.store.StoreContext;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;

/** A KMS in which each key is the digest of its URI. */
final class FixedKms implements KmsClient {

  /** Registered in {@code spring.factories}. */
  static final class Provider implements KmsProvider {

    @Override
    public String type() {
      return "fixed";
    }

    @Override
    public KeyEncryptionKeys open(StoreContext context) {
      return TinkKms.keys(new FixedKms(), "fixed-kms://{owner}/{keyset}");
    }
  }

  @Override
  public boolean doesSupport(String uri) {
    return uri.startsWith("fixed-kms://");
  }

  @Override
  public KmsClient withCredentials(String path) {
    return this;
  }

  @Override
  public KmsClient withDefaultCredentials() {
    return this;
  }

  @Override
  public Aead getAead(String uri) throws GeneralSecurityException {
    return new AesGcmJce(MessageDigest.getInstance("SHA-256").digest(uri.getBytes(UTF_8)));
  }
}
