/** Which attributes can be encrypted, and which queries work, for startup and the command. */
@NullMarked
package dev.latchkey.fields.rule.internal;

import org.jspecify.annotations.NullMarked;
