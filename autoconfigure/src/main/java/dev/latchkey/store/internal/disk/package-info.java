/** Where a process runs: whether it is development, and whether its files outlast it. */
@NullMarked
package dev.latchkey.store.internal.disk;

import org.jspecify.annotations.NullMarked;
