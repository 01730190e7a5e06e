/** An SSL bundle that stays the same object while its key and its trusted issuers change. */
@NullMarked
package dev.latchkey.certificates.internal.bundle;

import org.jspecify.annotations.NullMarked;
