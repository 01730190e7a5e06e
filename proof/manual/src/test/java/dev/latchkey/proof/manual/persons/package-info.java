/** The recipe of a key for each person. */
@NullMarked
package dev.latchkey.proof.manual.persons;

import org.jspecify.annotations.NullMarked;
