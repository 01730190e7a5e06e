/** Deprecated: the former names of types in {@code dev.latchkey.key.rotation}. */
@NullMarked
package dev.latchkey.rotation;

import org.jspecify.annotations.NullMarked;
