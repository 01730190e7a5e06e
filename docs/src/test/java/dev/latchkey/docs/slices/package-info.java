/** An application that is tested in slices, as documented in {@code reference/testing.md}. */
@NullMarked
package dev.latchkey.docs.slices;

import org.jspecify.annotations.NullMarked;
