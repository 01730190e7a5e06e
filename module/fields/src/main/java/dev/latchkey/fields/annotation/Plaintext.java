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
  ACCEPT
}
