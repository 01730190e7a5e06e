/** Reads the sealed file and the master key that the application's properties name. */
@NullMarked
package dev.latchkey.sealed;

import org.jspecify.annotations.NullMarked;
