/** The work of the database while a column is being encrypted. */
@NullMarked
package dev.latchkey.benchmarks.rollout;

import org.jspecify.annotations.NullMarked;
