/** Tables whose IDs are bytes or times, and runs that stopped at such an ID. */
@NullMarked
package dev.latchkey.releases.positions;

import org.jspecify.annotations.NullMarked;
