/** What Latchkey's own modules need to re-encrypt data. Not for applications. */
@NullMarked
package dev.latchkey.reencryption.internal;

import org.jspecify.annotations.NullMarked;
