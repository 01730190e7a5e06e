/** Runs random sequences of operations on two instances, and compares their data with a model. */
@NullMarked
package dev.latchkey.proof.model;

import org.jspecify.annotations.NullMarked;
