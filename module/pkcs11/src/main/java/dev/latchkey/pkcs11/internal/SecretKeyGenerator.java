package dev.latchkey.pkcs11.internal;

import com.google.crypto.tink.subtle.Hex;
import com.google.crypto.tink.subtle.Random;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Provider;
import java.security.ProviderException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.KeyGenerator;
import javax.crypto.SecretKey;

/**
 * Generates AES keys that are stored in a token and never leave it.
 *
 * <p>Java can label a key in two ways. The shared provider generates a temporary key, of which the
 * token stores a labeled copy. If the token does not copy keys, the label must be in the
 * configuration of another provider, whose sessions stay open. That provider is kept until it has
 * generated its key.
 */
@AccessesKeyMaterial
final class SecretKeyGenerator {

  private static final int KEY_BITS = 256;
  private static final int RANDOM_BYTES = 8;

  private final TokenSettings settings;

  /** The labels of the keys that are not generated yet, by what they begin with. */
  private final Map<String, String> labels = new ConcurrentHashMap<>();

  private final Map<String, Dedicated> providers = new ConcurrentHashMap<>();

  /** The provider for one label. Its sessions are lost when those of the shared provider are. */
  private record Dedicated(Provider provider, Provider shared) {}

  SecretKeyGenerator(TokenSettings settings) {
    this.settings = settings;
  }

  /**
   * Generates a key, unless an attempt that failed has. Returns its label: the prefix and a random
   * part.
   */
  String generate(String prefix, KeyStore keys) throws GeneralSecurityException, IOException {
    String label =
        labels.computeIfAbsent(prefix, it -> it + Hex.encode(Random.randBytes(RANDOM_BYTES)));
    if (!keys.containsAlias(label)) {
      store(label, keys);
    }
    labels.remove(prefix);
    providers.remove(label);
    return label;
  }

  private void store(String label, KeyStore keys) throws GeneralSecurityException, IOException {
    try {
      keys.setKeyEntry(label, newKey(keys.getProvider()), null, null);
    } catch (GeneralSecurityException | ProviderException ex) {
      // the copy may still exist, and Java opens no token in which two keys have one label
      if (Ckr.isOutOfSessions(ex) || Token.load(keys.getProvider(), null).containsAlias(label)) {
        throw ex;
      }
      SecretKey ignored = newKey(dedicatedTo(label, keys.getProvider()));
    }
  }

  @SuppressWarnings("ReferenceEquality") // providers are maps, and equal if their services are
  private Provider dedicatedTo(String label, Provider shared) {
    Dedicated known = providers.get(label);
    if (known == null || known.shared() != shared) {
      known = new Dedicated(Token.configured(settings, settings.generator(label)), shared);
      providers.put(label, known);
    }
    return known.provider();
  }

  private static SecretKey newKey(Provider provider) throws GeneralSecurityException {
    KeyGenerator generator = KeyGenerator.getInstance("AES", provider);
    generator.init(KEY_BITS);
    return generator.generateKey();
  }
}
