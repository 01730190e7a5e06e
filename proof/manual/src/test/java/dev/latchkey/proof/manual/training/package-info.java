/** The applications that the tests of the training run start. */
@NullMarked
package dev.latchkey.proof.manual.training;

import org.jspecify.annotations.NullMarked;
