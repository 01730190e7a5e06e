/** Applications that have only the starter. */
@NullMarked
package dev.latchkey.programs;

import org.jspecify.annotations.NullMarked;
