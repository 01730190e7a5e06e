/** Decides which step a keyset takes next, and when. Sends no request and writes nothing. */
@NullMarked
package dev.latchkey.key.rotation.internal.plan;

import org.jspecify.annotations.NullMarked;
