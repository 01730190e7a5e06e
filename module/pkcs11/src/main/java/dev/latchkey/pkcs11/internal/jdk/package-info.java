/** What the JDK has no API for: the return codes of a library, and creating a certificate. */
@NullMarked
package dev.latchkey.pkcs11.internal.jdk;

import org.jspecify.annotations.NullMarked;
