/** An application with a keyset of each kind. It links with every release. */
@NullMarked
package dev.latchkey.releases.keysets;

import org.jspecify.annotations.NullMarked;
