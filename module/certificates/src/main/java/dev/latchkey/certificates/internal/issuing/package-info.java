/** Requests for certificates, and the authorities that sign them. */
@NullMarked
package dev.latchkey.certificates.internal.issuing;

import org.jspecify.annotations.NullMarked;
