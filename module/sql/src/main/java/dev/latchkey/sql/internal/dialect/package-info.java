/** What differs between databases: the queries of each catalog, and its SQL and DDL. */
@NullMarked
package dev.latchkey.sql.internal.dialect;

import org.jspecify.annotations.NullMarked;
