/** Keys that rotate, for applications that write and read their tokens with JJWT. */
@NullMarked
package dev.latchkey.jjwt;

import org.jspecify.annotations.NullMarked;
