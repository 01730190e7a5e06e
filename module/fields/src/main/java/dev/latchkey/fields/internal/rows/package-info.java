/** The queries that examine stored rows. */
@NullMarked
package dev.latchkey.fields.internal.rows;

import org.jspecify.annotations.NullMarked;
