package dev.latchkey.reencryption.internal.syntax;

/** What SQL does with the ciphertexts of a column, from harmless to harmful. */
public enum Use {
  /** Its result is the same as with plaintext, or it tests for the marker on purpose. */
  NONE,
  /** Its result may be a ciphertext, unchanged. */
  PASSES,
  /** It uses the column in a way that is not recognized. */
  UNRECOGNIZED,
  /** It certainly treats a ciphertext as if it were the value. */
  COMPUTES;

  public Use worse(Use other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /** The use of SQL that takes the result of this one, and treats a ciphertext in some way. */
  public Use then(Use treatment) {
    return this == PASSES ? treatment : this;
  }

  /** The same inside of SQL that is not recognized, in which no use is certain. */
  Use uncertain() {
    return this == NONE ? NONE : UNRECOGNIZED;
  }
}
