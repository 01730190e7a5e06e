package dev.latchkey.key.live.internal;

import com.google.crypto.tink.Aead;
import dev.latchkey.key.internal.KeyIds;
import java.security.GeneralSecurityException;

/**
 * The {@link Aead} that applications hold. Counting a use has to find the key anyway, so a key of
 * AES-GCM is used right away, without Tink's search for it. Other keys, and whatever does not
 * decrypt, are left to that search.
 */
final class LiveAead implements Aead {

  private final Slot<Aead> slot;

  LiveAead(Slot<Aead> slot) {
    this.slot = slot;
  }

  @Override
  public byte[] encrypt(byte[] plaintext, byte[] associatedData) throws GeneralSecurityException {
    Generation generation = slot.generation();
    KeyIndex.Key key = generation.active();
    key.counter().countProtected();
    Aead aesGcm = key.aesGcm();
    return aesGcm != null
        ? aesGcm.encrypt(plaintext, associatedData)
        : slot.in(generation).encrypt(plaintext, associatedData);
  }

  @Override
  public byte[] decrypt(byte[] ciphertext, byte[] associatedData) throws GeneralSecurityException {
    Generation generation = slot.generation();
    long id = KeyIds.ofPrefix(ciphertext);
    KeyIndex.Key key = generation.find(id);
    if (key != null && key.aesGcm() != null) {
      try {
        byte[] plaintext = key.aesGcm().decrypt(ciphertext, associatedData);
        if (slot.countsProcessed()) {
          key.counter().countProcessed();
        }
        return plaintext;
      } catch (GeneralSecurityException ex) {
        // it may be of a key without an id that begins like this
      }
    }
    return slot.process(generation, id, Aead::decrypt, ciphertext, associatedData);
  }
}
