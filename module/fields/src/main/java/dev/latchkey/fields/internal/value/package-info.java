/** Encrypts, opens and re-encrypts one value, and reads what a column stored before that. */
@NullMarked
package dev.latchkey.fields.internal.value;

import org.jspecify.annotations.NullMarked;
