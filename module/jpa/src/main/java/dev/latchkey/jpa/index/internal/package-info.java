/** Maps the column of a blind index that no attribute declares, and checks that it is filled. */
@NullMarked
package dev.latchkey.jpa.index.internal;

import org.jspecify.annotations.NullMarked;
