/** Counts the rows of encrypted columns outside of requests, and reports what it finds. */
@NullMarked
package dev.latchkey.fields.count.internal;

import org.jspecify.annotations.NullMarked;
