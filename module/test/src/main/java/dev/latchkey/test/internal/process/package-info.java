/** Finds, installs, starts and stops the programs that tests run. */
@NullMarked
package dev.latchkey.test.internal.process;

import org.jspecify.annotations.NullMarked;
