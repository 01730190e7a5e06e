/**
 * Refuses a write whose ciphertext the database would not store as it is.
 *
 * <p>The <em>facts</em> of a column are its type, its default and its triggers ({@link
 * WriteFacts}). They are read at startup, separately for each database and schema. While the
 * application writes, {@link WriteFactsCache} reads the facts again every 30 seconds. Before a
 * write is refused, the catalog is read in the application's transaction, in case the column has
 * just been corrected. A bulk statement is the exception: it is translated once, without a
 * connection, so it is judged by the facts that are already known, in the database of any tenant.
 *
 * <p>The <em>read-back</em> selects the rows that a transaction has written, right before the
 * commit ({@link ReadBack}).
 *
 * <p>Rows are read back if a trigger may have changed a ciphertext, if a trigger's code cannot be
 * read, or if the triggers cannot be seen. The first writes after a minute without writes are read
 * back too. No write waits for the regular read of the facts.
 *
 * <p>While some rows lack their current blind index, a unique key on that index is an {@link
 * UnguardedKey}. A write that sets or changes one of its columns first looks for the row that the
 * key would have found ({@link DuplicateSearch}). A bulk statement is checked before the commit. No
 * search finds a row with the index of an unusable key, so such rows refuse the write.
 *
 * <p>If an attribute is bound to an ID of type {@code String}, each update first reads the ID from
 * the row, because the stored ID may differ from the entity's ID in case or padding.
 */
@NullMarked
package dev.latchkey.fields.internal.write;

import org.jspecify.annotations.NullMarked;
