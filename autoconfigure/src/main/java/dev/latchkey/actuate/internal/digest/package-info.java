/**
 * Decides what an operator has to do. {@code ProblemDigest} merges the problems and each {@code
 * Suggestion} into the entries that a terminal and the page draw.
 */
@NullMarked
package dev.latchkey.actuate.internal.digest;

import org.jspecify.annotations.NullMarked;
