/** Fuzz targets for Latchkey's parsers, and the replay of their seeds and findings. */
@NullMarked
package dev.latchkey.proof.fuzzing;

import org.jspecify.annotations.NullMarked;
