/** The statements that change a table, for each database. */
@NullMarked
package dev.latchkey.reencryption.internal.dialect.ddl;

import org.jspecify.annotations.NullMarked;
