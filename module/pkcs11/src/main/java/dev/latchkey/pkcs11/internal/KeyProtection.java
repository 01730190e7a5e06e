package dev.latchkey.pkcs11.internal;

import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.AuthProvider;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.KeyStore.SecretKeyEntry;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns of keys that a token protects less than those that Latchkey generates. Java does not reveal
 * {@code CKA_PRIVATE}, but a key without it is still found after a logout.
 */
@AccessesKeyMaterial
final class KeyProtection {

  private static final Logger logger = LoggerFactory.getLogger(KeyProtection.class);

  private final Set<String> notPrivate = ConcurrentHashMap.newKeySet();
  private final Set<String> checked = ConcurrentHashMap.newKeySet();

  /**
   * Logs out, and notes the keys that remain usable. A logout affects the whole process, so that it
   * is only for a caller that has just logged in.
   */
  void examineWithoutLogin(AuthProvider provider, KeyStore keys) throws GeneralSecurityException {
    provider.logout();
    try {
      for (String label : Collections.list(keys.aliases())) {
        if (keys.entryInstanceOf(label, SecretKeyEntry.class) && keys.getKey(label, null) != null) {
          notPrivate.add(label);
        }
      }
    } catch (GeneralSecurityException | RuntimeException ex) {
      logger.debug("The token shows no keys without a login", ex);
    }
  }

  /**
   * Warns once for each key.
   *
   * @param key the text of the key, in which Java describes it
   */
  void warnIfWeak(String label, String key, String commandToReplace) {
    if (!checked.add(label)) {
      return;
    }
    if (notPrivate.contains(label)) {
      logger.warn(
          "Key {} in the HSM is not private: it encrypts and decrypts without the PIN. Replace it: {}",
          label,
          commandToReplace);
    } else if (key.contains("not sensitive, extractable")) {
      logger.warn(
          "Key {} in the HSM is not sensitive: its value can be read. Replace it: {}",
          label,
          commandToReplace);
    }
  }
}
