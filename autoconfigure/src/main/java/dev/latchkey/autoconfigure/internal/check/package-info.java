/** What a module adds to the checks of the command. */
@NullMarked
package dev.latchkey.autoconfigure.internal.check;

import org.jspecify.annotations.NullMarked;
