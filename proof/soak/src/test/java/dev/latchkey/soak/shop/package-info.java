/** The application that each JVM of the soak runs. */
@NullMarked
package dev.latchkey.soak.shop;

import org.jspecify.annotations.NullMarked;
