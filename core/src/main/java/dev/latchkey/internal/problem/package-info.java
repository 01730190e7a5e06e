/** The one list of what requires a person, and how modules add to it. Not for applications. */
@NullMarked
package dev.latchkey.internal.problem;

import org.jspecify.annotations.NullMarked;
