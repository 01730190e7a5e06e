package dev.latchkey.fields.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Describes how the existing rows of an {@link Encrypted} attribute were encrypted, so that they
 * stay readable after you change the attribute. Set only the elements whose values were different.
 *
 * <pre class="code">
 * &#064;Encrypted(
 *     value = "payments",
 *     bindTo = "id",
 *     formerly = &#064;Formerly(keyset = "customers", bindTo = Formerly.UNBOUND))
 * String iban;
 * </pre>
 *
 * @since 0.1
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({})
public @interface Formerly {

  /** The default, which means that the former value equals the attribute's current value. */
  String UNCHANGED = "<unchanged>";

  /** The {@link #bindTo} of ciphertexts that were not bound to their row. */
  String UNBOUND = "";

  /** Name of the earlier keyset, which must still be configured. */
  String keyset() default UNCHANGED;

  /** The table and column that the ciphertexts were written for, such as {@code customer.iban}. */
  String context() default UNCHANGED;

  /** The earlier value of {@link Encrypted#bindTo}, or {@link #UNBOUND} if there was none. */
  String bindTo() default UNCHANGED;

  /**
   * The JPA {@code AttributeConverter} that has encrypted the text in this column so far. It reads
   * the old rows in {@link Plaintext#ACCEPT}, and also writes all rows in {@link Plaintext#WRITE},
   * so the database never receives plaintext. Hibernate creates it as it does for {@code @Convert}.
   * An attribute has at most one converter, in a {@code @Formerly} without other elements.
   */
  Class<?> converter() default void.class;
}
