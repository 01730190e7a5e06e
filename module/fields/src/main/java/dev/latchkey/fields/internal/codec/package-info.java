/** Converts a Java value to bytes and back, and verifies that it stays the same. */
@NullMarked
package dev.latchkey.fields.internal.codec;

import org.jspecify.annotations.NullMarked;
