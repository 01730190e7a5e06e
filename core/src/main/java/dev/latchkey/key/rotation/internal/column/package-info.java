/** What the page shows about encrypted columns. Not for applications. */
@NullMarked
package dev.latchkey.key.rotation.internal.column;

import org.jspecify.annotations.NullMarked;
