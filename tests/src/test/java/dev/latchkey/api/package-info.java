/** Checks that what a release offered to programs is still there. */
@NullMarked
package dev.latchkey.api;

import org.jspecify.annotations.NullMarked;
