/** Programs that were written against a4345fa. */
@NullMarked
package dev.latchkey.programs;

import org.jspecify.annotations.NullMarked;
