/** What happens while beans are bound again. Not for applications. */
@NullMarked
package dev.latchkey.env.internal.lifecycle;

import org.jspecify.annotations.NullMarked;
