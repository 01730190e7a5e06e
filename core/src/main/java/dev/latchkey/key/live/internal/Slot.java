package dev.latchkey.key.live.internal;

import dev.latchkey.key.internal.KeyIds;
import java.security.GeneralSecurityException;

/**
 * Gives a live primitive access to Tink's primitive of the generation in use. A call costs one
 * volatile read and allocates nothing: a {@link Call} must not capture anything.
 */
final class Slot<P> {

  private final CurrentGeneration current;
  private final int index;
  private final boolean countsProcessed;

  /**
   * @param countsProcessed whether to count decryptions and verifications
   */
  Slot(CurrentGeneration current, int index, boolean countsProcessed) {
    this.current = current;
    this.index = index;
    this.countsProcessed = countsProcessed;
  }

  /** The primitive in use, for calls that are not counted. */
  P get() {
    return in(current.get());
  }

  /** The primitive in use, for a call that uses the active key. */
  P toProtect() {
    Generation generation = current.get();
    generation.countProtected();
    return in(generation);
  }

  /**
   * Decrypts or verifies, and tries again if a newer generation is in use by then.
   *
   * @param keyId the key that is named, or {@link KeyIds#NONE}
   */
  <A, B, R> R process(long keyId, Call<P, A, B, R> call, A first, B second)
      throws GeneralSecurityException {
    return process(generation(), keyId, call, first, second);
  }

  /** The same, beginning with a generation that the caller has read already. */
  <A, B, R> R process(Generation generation, long keyId, Call<P, A, B, R> call, A first, B second)
      throws GeneralSecurityException {
    Generation used = generation;
    R result;
    try {
      result = call.on(in(used), first, second);
    } catch (GeneralSecurityException ex) {
      if (!current.isWorthRetrying(used, keyId)) {
        throw ex;
      }
      used = generation();
      result = call.on(in(used), first, second);
    }
    if (countsProcessed) {
      used.countProcessed(keyId);
    }
    return result;
  }

  boolean countsProcessed() {
    return countsProcessed;
  }

  Generation generation() {
    return current.get();
  }

  /** The generation for a call that cannot be tried again. */
  Generation generationWith(long keyId) {
    return current.getWith(keyId);
  }

  /** Reports that such a call failed. */
  void failed(long keyId) {
    current.failed(keyId);
  }

  @SuppressWarnings("unchecked")
  P in(Generation generation) {
    return (P) generation.primitive(index);
  }

  @FunctionalInterface
  interface Call<P, A, B, R> {
    R on(P primitive, A first, B second) throws GeneralSecurityException;
  }
}
