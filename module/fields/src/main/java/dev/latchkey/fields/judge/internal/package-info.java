/** The one judge of whether a table suits its encrypted attributes, and its rules. */
@NullMarked
package dev.latchkey.fields.judge.internal;

import org.jspecify.annotations.NullMarked;
