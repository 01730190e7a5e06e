/** Follows the statements and warnings with which Latchkey encrypts an existing table. */
@NullMarked
package dev.latchkey.proof.advice;

import org.jspecify.annotations.NullMarked;
