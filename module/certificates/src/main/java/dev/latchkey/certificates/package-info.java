/** SSL bundles whose TLS certificates renew themselves, and their events. */
@NullMarked
package dev.latchkey.certificates;

import org.jspecify.annotations.NullMarked;
