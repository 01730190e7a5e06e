/** Deprecated: the former names of types in {@code dev.latchkey.key}. */
@NullMarked
package dev.latchkey.keyset;

import org.jspecify.annotations.NullMarked;
