/** A feature that an application drops, together with its keysets. */
@NullMarked
package dev.latchkey.proof.manual.cards;

import org.jspecify.annotations.NullMarked;
