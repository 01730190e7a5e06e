/** What is declared with {@code @Encrypted}, and whether the database's tables agree with it. */
@NullMarked
package dev.latchkey.fields.table.internal;

import org.jspecify.annotations.NullMarked;
