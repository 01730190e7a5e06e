/** Import of existing keys into a keyset that does not exist yet. */
@NullMarked
package dev.latchkey.imports.internal;

import org.jspecify.annotations.NullMarked;
