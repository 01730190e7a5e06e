/** The one judge of whether a table suits its encrypted attributes, its rules and its verdict. */
@NullMarked
package dev.latchkey.fields.internal.schema;

import org.jspecify.annotations.NullMarked;
