/** Tests that this machine cannot run. */
@NullMarked
package dev.latchkey.test.internal.machine;

import org.jspecify.annotations.NullMarked;
