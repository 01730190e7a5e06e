/**
 * The steps that take a table from plaintext to ciphertext and back. The entry is {@code Rollout}.
 */
@NullMarked
package dev.latchkey.fields.internal.rollout;

import org.jspecify.annotations.NullMarked;
