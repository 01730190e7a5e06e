/** Changes to a table, and the statements for them that databases have in common. */
@NullMarked
package dev.latchkey.sql.internal.ddl;

import org.jspecify.annotations.NullMarked;
