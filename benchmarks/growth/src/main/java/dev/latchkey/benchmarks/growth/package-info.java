/**
 * Measures how the cost of each feature grows with its input. A {@link
 * dev.latchkey.benchmarks.growth.Case} names the work and its sizes, and {@link
 * dev.latchkey.benchmarks.growth.Meter} runs them in turns.
 */
@NullMarked
package dev.latchkey.benchmarks.growth;

import org.jspecify.annotations.NullMarked;
