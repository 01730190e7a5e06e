package dev.latchkey.fields.annotation;

import dev.latchkey.fields.internal.EncryptedAttributeBinder;
import dev.latchkey.fields.internal.EncryptedType;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.hibernate.annotations.AttributeBinderType;
import org.hibernate.annotations.Type;

/**
 * Encrypts an attribute of an entity or aggregate with a keyset. Its column stores text or bytes,
 * whatever the type of the attribute is. A ciphertext that was copied from another table or column
 * does not decrypt.
 *
 * <pre class="code">
 * &#064;Encrypted("customers")
 * String iban;
 *
 * &#064;Encrypted(value = "customers", index = &#064;BlindIndex(keyset = "customers-index"))
 * String email;
 * </pre>
 *
 * @since 0.1
 */
@Type(EncryptedType.class)
@AttributeBinderType(binder = EncryptedAttributeBinder.class)
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.FIELD, ElementType.METHOD})
public @interface Encrypted {

  /** Name of the keyset, whose template is one for an {@code Aead}, such as AES256_GCM. */
  String value();

  /**
   * Name of an attribute of the entity that identifies the row and never changes. A ciphertext that
   * was copied from another row then does not decrypt. By default, ciphertexts can be copied
   * between the rows of a column.
   */
  String bindTo() default "";

  /**
   * The table and column to which ciphertexts are bound, such as {@code customer.iban}. By default,
   * these are the names in the mapping. To rename the table or the column, or to read it through a
   * view, set the names with which its rows were encrypted.
   */
  String context() default "";

  /**
   * Earlier keysets, contexts or bindings. Rows that were encrypted with them are still read, and
   * {@code reencrypt} moves them to the current ones.
   */
  Formerly[] formerly() default {};

  /**
   * What happens to values that are not encrypted yet. The property {@code
   * latchkey.fields.plaintext.<table>.<column>} overrides it.
   */
  Plaintext plaintext() default Plaintext.REFUSE;

  /** Makes the attribute searchable by equality. By default, it is not. */
  BlindIndex index() default @BlindIndex(keyset = "");
}
