/** The master key, the secrets that are sealed for it, and the keysets that it wraps. */
@NullMarked
package dev.latchkey.sealed.internal;

import org.jspecify.annotations.NullMarked;
