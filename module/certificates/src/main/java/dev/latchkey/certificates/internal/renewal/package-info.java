/** Renews certificates and follows their trusted issuers. */
@NullMarked
package dev.latchkey.certificates.internal.renewal;

import org.jspecify.annotations.NullMarked;
