/** SSL bundles whose TLS certificates Latchkey renews, and their events. */
@NullMarked
package dev.latchkey.certificates;

import org.jspecify.annotations.NullMarked;
