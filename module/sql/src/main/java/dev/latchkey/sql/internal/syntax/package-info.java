/**
 * Reads SQL that users or databases wrote. One tokenizer serves all readers, and each of them can
 * report that it does not recognize a text.
 */
@NullMarked
package dev.latchkey.sql.internal.syntax;

import org.jspecify.annotations.NullMarked;
