/** Tests of certificates, as applications use them. */
@NullMarked
package dev.latchkey.certificates;

import org.jspecify.annotations.NullMarked;
