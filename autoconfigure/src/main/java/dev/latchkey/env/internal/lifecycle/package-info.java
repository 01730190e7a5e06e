/** Calls the life cycle methods of a bean that is bound again. Not for applications. */
@NullMarked
package dev.latchkey.env.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
