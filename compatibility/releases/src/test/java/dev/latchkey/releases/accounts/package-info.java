/** An application whose unique indexes have next columns. */
@NullMarked
package dev.latchkey.releases.accounts;

import org.jspecify.annotations.NullMarked;
