/** Generates schemas and their entities from a seed. */
@NullMarked
package dev.latchkey.proof.advice.schema;

import org.jspecify.annotations.NullMarked;
