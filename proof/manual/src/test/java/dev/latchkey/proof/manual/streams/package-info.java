/** The example that encrypts a large file. */
@NullMarked
package dev.latchkey.proof.manual.streams;

import org.jspecify.annotations.NullMarked;
