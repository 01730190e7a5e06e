/** How a module counts the columns whose format it knows. */
@NullMarked
package dev.latchkey.reencryption.internal.count;

import org.jspecify.annotations.NullMarked;
