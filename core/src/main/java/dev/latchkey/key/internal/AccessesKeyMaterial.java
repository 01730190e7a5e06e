package dev.latchkey.key.internal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks the code that a security review has to read, because it can reach the bytes of secret keys.
 *
 * <p>Only a class with this annotation, including its nested classes, may use a type that holds
 * such bytes, such as the {@code KeysetHandle} of a {@link KeysetSnapshot}. The build enforces that
 * rule, and requires that the security model lists the class.
 *
 * <p>On a method, the annotation says that the result is key material although its type does not
 * show it, for example a {@code byte[]}. Only marked classes may call such a method.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface AccessesKeyMaterial {}
