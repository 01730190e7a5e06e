/** The keys of a keyset as tokens and JWK sets name and use them. */
@NullMarked
package dev.latchkey.key.internal.token;

import org.jspecify.annotations.NullMarked;
