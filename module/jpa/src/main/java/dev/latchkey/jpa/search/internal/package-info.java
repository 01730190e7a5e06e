/**
 * Translates comparisons of encrypted attributes into searches of their blind indexes, and bulk
 * assignments into those of a ciphertext and its index.
 */
@NullMarked
package dev.latchkey.jpa.search.internal;

import org.jspecify.annotations.NullMarked;
