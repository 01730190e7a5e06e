package dev.latchkey.fields.annotation;

/**
 * What happens to values that are not encrypted yet.
 *
 * @since 0.1
 */
public enum Plaintext {

  /** Reading one is an error. */
  REFUSE,

  /**
   * They are read as they are, and encrypted when they are written. What has the shape of a
   * ciphertext, such as text that begins with {@code lk:}, is never taken for plaintext.
   */
  ACCEPT,

  /**
   * Plaintext and ciphertext are read, and only plaintext is written, so that a version without
   * Latchkey can run at the same time. This is the step before {@link #ACCEPT}, and the last one on
   * the way back. A value that has the shape of a ciphertext cannot be saved.
   */
  WRITE
}
