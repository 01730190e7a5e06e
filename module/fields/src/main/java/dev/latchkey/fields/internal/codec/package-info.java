/**
 * Converts a Java value to bytes and back, and verifies that it stays the same.
 *
 * <p>An <em>ignored field</em> is one that an annotation such as {@code @JsonIgnore} hides from
 * Jackson, usually to keep it out of responses. A ciphertext includes such a field if it has plain
 * data. A blind index and plaintext do not. If the ciphertext cannot include the data, the save is
 * refused. Anything else in such a field, such as a lock, is dropped.
 */
@NullMarked
package dev.latchkey.fields.internal.codec;

import org.jspecify.annotations.NullMarked;
