/** Maps the column of a blind index, and checks that a search of it misses no row. */
@NullMarked
package dev.latchkey.jpa.index.internal;

import org.jspecify.annotations.NullMarked;
