/** What a database says about a table: whether it shows all rows, and what a column can hold. */
@NullMarked
package dev.latchkey.reencryption.internal.catalog;

import org.jspecify.annotations.NullMarked;
