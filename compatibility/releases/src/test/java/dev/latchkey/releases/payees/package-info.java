/** An entity whose column Latchkey takes over from an encrypting converter. */
@NullMarked
package dev.latchkey.releases.payees;

import org.jspecify.annotations.NullMarked;
