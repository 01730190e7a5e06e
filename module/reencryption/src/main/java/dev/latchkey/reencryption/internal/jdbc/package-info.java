/** Reads, counts and replaces the values of one column. */
@NullMarked
package dev.latchkey.reencryption.internal.jdbc;

import org.jspecify.annotations.NullMarked;
