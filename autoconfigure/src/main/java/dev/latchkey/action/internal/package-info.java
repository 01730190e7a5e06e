/** Performs one action from the application's command line, instead of starting the application. */
@NullMarked
package dev.latchkey.action.internal;

import org.jspecify.annotations.NullMarked;
