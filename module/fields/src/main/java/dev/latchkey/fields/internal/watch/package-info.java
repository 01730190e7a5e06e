/** Checks the tables and rows of an application, at startup and in the background. */
@NullMarked
package dev.latchkey.fields.internal.watch;

import org.jspecify.annotations.NullMarked;
