/** Opens the sealed file and the master key from properties. */
@NullMarked
package dev.latchkey.sealed;

import org.jspecify.annotations.NullMarked;
