package dev.latchkey.pkcs11.internal;

import com.google.crypto.tink.subtle.Random;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.LostKeys;
import dev.latchkey.key.envelope.internal.DataKeys;
import dev.latchkey.key.envelope.internal.DataKeys.DataKey;
import dev.latchkey.key.envelope.internal.WrappedKey;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Data keys that a token wraps with the key of one keyset. */
@AccessesKeyMaterial
final class TokenDataKeys implements DataKeys {

  private static final int KEY_BYTES = 32;

  private final Token token;
  private final TokenKeys keys;

  /** The key that the newest document names, or that is to wrap the first one. */
  private volatile @Nullable String label;

  /** The newest key in the token, if it is newer: the next document names it. */
  private volatile @Nullable String newer;

  private volatile @Nullable String created;

  /** What was created here, although another instance created the keyset. */
  private volatile @Nullable String superfluous;

  TokenDataKeys(Token token, TokenKeys keys) {
    this.token = token;
    this.keys = keys;
  }

  void createIfAbsent() {
    if (label == null) {
      label =
          keys.find()
              .orElseGet(
                  () -> {
                    String made = keys.create(1);
                    created = made;
                    return made;
                  });
    }
  }

  List<String> commandsToCreate() {
    return keys.find().isPresent() ? List.of() : keys.commandsToCreate();
  }

  void createdByAnother() {
    superfluous = created;
  }

  /**
   * The label of the key that wraps the next document.
   *
   * @throws dev.latchkey.LatchkeyException if the key of the newest document is gone: running
   *     instances do not need it, but the next startup does
   */
  String newest() {
    String named = label;
    String found = keys.find().orElseThrow(() -> keys.missing(named));
    if (named == null) {
      return found;
    }
    int newerBy = Integer.compare(keys.number(found), keys.number(named));
    if (newerBy <= 0 && !found.equals(named) && !keys.has(named)) {
      throw keys.missing(named);
    }
    newer = newerBy > 0 ? found : null;
    return newer != null ? found : named;
  }

  void replace(String old) {
    newer = keys.create(keys.number(old) + 1);
  }

  String requireDeleted(String old) {
    return keys.requireDeleted(old);
  }

  @Override
  public DataKey generate(byte[] associatedData) {
    String kek = newer != null ? newer : label;
    if (kek == null) {
      kek = keys.find().orElseThrow(() -> keys.missing(null));
      label = kek;
    }
    byte[] dataKey = Random.randBytes(KEY_BYTES);
    byte[] wrapped = withKey(kek, cipher -> cipher.encrypt(dataKey, associatedData), keys::missing);
    return new DataKey(dataKey, kek, null, wrapped);
  }

  @Override
  public byte[] unwrap(WrappedKey wrapped, byte[] associatedData) throws GeneralSecurityException {
    if (!wrapped.key().startsWith(keys.prefix())) {
      throw new GeneralSecurityException("wrapped by a key of another keyset: " + wrapped.key());
    }
    byte[] dataKey =
        withKey(
                wrapped.key(),
                cipher -> cipher.decrypt(wrapped.dataKey(), associatedData),
                TokenDataKeys::wrappedByMissing)
            .orElseThrow(() -> new GeneralSecurityException("not wrapped by key " + wrapped.key()));
    deleteSuperfluous(wrapped.key());
    return dataKey;
  }

  /** A token that only lacks the key is not unavailable. */
  private <T> T withKey(
      String kek, Token.CipherOperation<T> operation, Function<String, LatchkeyException> missing) {
    try {
      return token.withCipher(kek, operation);
    } catch (StoreUnavailableException ex) {
      throw keys.has(kek) ? ex : missing.apply(kek);
    }
  }

  private static LatchkeyException wrappedByMissing(String kek) {
    return new LatchkeyException(
        "The HSM has no key %s, which wraps the stored keyset".formatted(kek),
        "Check that latchkey.kms.pkcs11.* names the right token, or restore the key in the HSM. If the key is lost, or the store was restored from a backup, "
            + LostKeys.WARNING);
  }

  @Override
  public void stored(String kek) {
    label = kek;
    String next = newer;
    if (next != null && keys.number(next) <= keys.number(kek)) {
      newer = null;
    }
  }

  /**
   * The first document decides which of several new keys is used. If it names ours, the answer to
   * our write was lost.
   */
  private void deleteSuperfluous(String named) {
    String ours = superfluous;
    superfluous = null;
    if (ours != null && !ours.equals(named)) {
      keys.delete(ours);
    }
  }
}
