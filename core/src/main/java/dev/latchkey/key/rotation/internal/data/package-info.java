/**
 * What modules offer about the data that is encrypted with a keyset. Internal: not for
 * applications.
 */
@NullMarked
package dev.latchkey.key.rotation.internal.data;

import org.jspecify.annotations.NullMarked;
