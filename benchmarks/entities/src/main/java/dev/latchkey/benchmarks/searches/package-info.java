/** Measures searches by an encrypted attribute, with entities that no other benchmark scans. */
@NullMarked
package dev.latchkey.benchmarks.searches;

import org.jspecify.annotations.NullMarked;
