/** Measures what encrypted attributes cost when entities are read. */
@NullMarked
package dev.latchkey.benchmarks.entities;

import org.jspecify.annotations.NullMarked;
