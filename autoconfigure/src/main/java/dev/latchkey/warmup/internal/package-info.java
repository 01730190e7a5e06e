/** Loads classes in the background before startup needs them. */
@NullMarked
package dev.latchkey.warmup.internal;

import org.jspecify.annotations.NullMarked;
