/** Puts applications under load, injects faults, and judges what they answer. */
@NullMarked
package dev.latchkey.soak;

import org.jspecify.annotations.NullMarked;
