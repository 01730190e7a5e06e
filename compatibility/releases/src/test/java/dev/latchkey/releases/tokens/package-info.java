/** Keysets for tokens whose keys were imported, or stay in a KMS. */
@NullMarked
package dev.latchkey.releases.tokens;

import org.jspecify.annotations.NullMarked;
