/** What is known of an encrypted column, and the checks of startup and of writes that follow. */
@NullMarked
package dev.latchkey.fields.check.internal;

import org.jspecify.annotations.NullMarked;
