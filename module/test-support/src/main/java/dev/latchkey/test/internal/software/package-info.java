/** Software of others that tests run. */
@NullMarked
package dev.latchkey.test.internal.software;

import org.jspecify.annotations.NullMarked;
