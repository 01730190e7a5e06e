package dev.latchkey.fields.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Makes an {@link Encrypted} attribute searchable by equality: another attribute of the same class
 * holds a value that is equal for equal plaintext.
 *
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({})
public @interface BlindIndex {

  /** Name of the attribute that holds the index, a {@code byte[]}. Latchkey sets it. */
  String attribute();

  /** Name of the keyset that computes the index, with a template such as HMAC_SHA256_PRF. */
  String keyset();

  /** Which texts a search treats as equal. */
  Normalization normalization() default Normalization.UNICODE;

  /**
   * Earlier normalizations. A search also finds rows that were indexed with them, until {@code
   * reencrypt} for the keyset of the index has computed all indexes again.
   */
  Normalization[] formerly() default {};
}
