/** Compares an application and its database with a plain twin. */
@NullMarked
package dev.latchkey.proof.advice.twin;

import org.jspecify.annotations.NullMarked;
