/** The values that a statement compares or assigns, and the functions around them. */
@NullMarked
package dev.latchkey.jpa.search.term.internal;

import org.jspecify.annotations.NullMarked;
