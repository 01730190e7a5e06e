/** Encrypts, opens and re-encrypts one value, and reads what a column stored before that. */
@NullMarked
package dev.latchkey.fields.value.internal;

import org.jspecify.annotations.NullMarked;
