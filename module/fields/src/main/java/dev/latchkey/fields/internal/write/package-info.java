/** Refuses a write whose ciphertext the database would not store as it is. */
@NullMarked
package dev.latchkey.fields.internal.write;

import org.jspecify.annotations.NullMarked;
