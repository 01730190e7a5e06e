/** The first class that a launcher or {@code java -jar} starts. */
@NullMarked
package dev.latchkey.command.internal.start;

import org.jspecify.annotations.NullMarked;
