package dev.latchkey.secret.rotating.internal;

import dev.latchkey.secret.SecretReference;

/**
 * A part of the application that got the text of a reference. Holds no value.
 *
 * @param name a bean, or the class and method of other code
 * @param certain false if it is unknown whether it kept the text
 */
public record Holder(SecretReference reference, String name, boolean certain) {}
