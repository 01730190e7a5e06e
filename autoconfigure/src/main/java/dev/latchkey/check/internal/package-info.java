/** Checks an application's configuration, at startup and for the command. */
@NullMarked
package dev.latchkey.check.internal;

import org.jspecify.annotations.NullMarked;
