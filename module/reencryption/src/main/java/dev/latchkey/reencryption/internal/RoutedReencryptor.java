package dev.latchkey.reencryption.internal;

import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.syntax.Filter;
import java.security.GeneralSecurityException;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A re-encryptor that asks the database about a value, and has to ask the one of its tenant. */
public interface RoutedReencryptor extends Reencryptor {

  /** A value that is decrypted, and waits to be encrypted. */
  @FunctionalInterface
  interface Opened {
    byte[] replacement() throws GeneralSecurityException;
  }

  /** Does the first half of {@link #reencrypt}. */
  default Opened open(byte[] stored, byte[] associatedData) throws GeneralSecurityException {
    byte[] replacement = reencrypt(stored, associatedData);
    return () -> replacement;
  }

  /** The re-encryptor for the rows that a route leads to. */
  Reencryptor on(Route route);

  /**
   * Returns the same for a run, which may need to know the size of the column on that route.
   *
   * @param room asks the database how many characters or bytes the column stores
   */
  default Reencryptor on(Route route, LongSupplier room) {
    return on(route);
  }

  /** Whether this reencryptor accepts values that are not encrypted yet. */
  default boolean acceptsPlaintext() {
    return false;
  }

  /** Whether the application stores new values without encrypting them. */
  default boolean writesPlaintext() {
    return false;
  }

  /** The name of other code that has encrypted values of this column, if there is such code. */
  default Optional<String> foreignWriter() {
    return Optional.empty();
  }

  /** Whether the {@link #foreignWriter} has written a stored value. */
  default boolean isForeign(byte[] stored) {
    return false;
  }

  /** Selects the values of a column that are not {@linkplain #isForeign foreign}. */
  default Filter ciphertextsIn(String column, Syntax syntax) {
    return Filter.ALL;
  }

  /** The key that a stored value names, even if no keyset has it; else {@link KeyIds#NONE}. */
  default long keyNamedBy(byte[] stored) {
    return KeyIds.ofPrefix(stored);
  }

  /** Replaces ciphertexts with their plaintext. Only for values that are written as plaintext. */
  RoutedReencryptor decrypting();

  /** Whether this is the {@link #decrypting} variant. */
  default boolean decrypts() {
    return false;
  }
}
