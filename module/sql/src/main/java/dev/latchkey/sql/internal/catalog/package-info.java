/** What a database says about a column: what it can hold, and whether it shows all rows. */
@NullMarked
package dev.latchkey.sql.internal.catalog;

import org.jspecify.annotations.NullMarked;
