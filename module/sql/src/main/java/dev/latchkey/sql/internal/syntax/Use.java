package dev.latchkey.sql.internal.syntax;

/** What SQL does with the ciphertexts of a column, from harmless to harmful. */
public enum Use {
  /** The SQL has the same result as with plaintext, or tests for the marker on purpose. */
  NONE,
  /** The result of the SQL may be a ciphertext, unchanged. */
  PASSES,
  /** The SQL uses the column in a way that is not recognized. */
  UNRECOGNIZED,
  /** The SQL certainly treats a ciphertext as if it were the value. */
  COMPUTES;

  public Use worse(Use other) {
    return compareTo(other) >= 0 ? this : other;
  }

  /** Combines this use with the use of SQL that takes its result. */
  public Use then(Use treatment) {
    return this == PASSES ? treatment : this;
  }

  /** Returns this use within SQL that is not recognized, in which no use is certain. */
  Use uncertain() {
    return this == NONE ? NONE : UNRECOGNIZED;
  }
}
