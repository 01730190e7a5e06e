/** Writes the keysets and secrets of an application to a backup file, and recovers them from it. */
@NullMarked
package dev.latchkey.backup.internal;

import org.jspecify.annotations.NullMarked;
