/**
 * Reads, counts and replaces the values of columns.
 *
 * <p>A <em>run</em> is one execution of a re-encryption or a decryption. A <em>pass</em> is the
 * part of a run that goes through a table, for one column or for several. A pass reads the table in
 * <em>pages</em>, and writes in <em>batches</em>, each in a transaction of its own. A row is
 * <em>overtaken</em> if the application has changed its value since the pass read it. The pass then
 * skips the row.
 *
 * <h2>The order of the rows</h2>
 *
 * <p>Runs and counts read a table in the order of its ID ({@link Pages}). If no index begins with
 * the ID, they follow a primary or unique key that contains the ID ({@link IndexedKey}), on
 * PostgreSQL, MySQL, MariaDB and H2. An index of a single partition does not count. The key's other
 * columns must be {@code not null}, and hold integers, decimals, text, bytes or UUIDs, or on
 * PostgreSQL dates or timestamps.
 *
 * <p>If the instance that performs a run stops, another instance resumes after the last reported
 * row, also within a tenant. The run starts again from the first row if the keyset has rotated, or
 * if the tables, the columns or the tenants that were already visited have changed. If the ID has
 * several columns, or is neither a number, a UUID nor text, the instance that resumes may start
 * that table from the first row.
 *
 * <h2>Writes</h2>
 *
 * <p>{@link Update} replaces only values that are unchanged, and reads each batch back before the
 * commit. The comparison is exact, even if the column's collation ignores case or spaces. On
 * PostgreSQL, MariaDB and MySQL, the {@code update} compares the old value byte by byte. On other
 * databases, the rows are locked and compared here. Without strict mode, MariaDB and MySQL silently
 * cut off values that are too long, so the length of each value is checked before it is written.
 * The keyset may rotate during a run, and several instances may re-encrypt the same table at the
 * same time.
 *
 * <p>A column that a converter has encrypted has a {@link RunGate}, which checks the converter's
 * key on the rows. A run passes the gates of all columns of a table, for each tenant, before its
 * first write to that table.
 *
 * <p>Rows that a batch has skipped, and the rows of a batch that met a lock or a serialization
 * failure, are written one by one ({@link ColumnWriter}). Between the attempts for a row, the run
 * holds no lock and no connection. On MySQL and MariaDB, a column with a unique index is always
 * written in one transaction for each row, because a batch could deadlock with a request that saves
 * a duplicate.
 *
 * <h2>One pass for a table</h2>
 *
 * <p>On PostgreSQL, MariaDB and MySQL, the pass of a job's first column also takes the <em>later
 * columns</em> of the same table, keyset and tenant. {@link TablePages} reads them together, and
 * one update sets the changed ones of a row. A batch has fewer rows in return. The update requires
 * all its columns to be unchanged, and each column is read back. If a row is refused, locked or
 * changed in the meantime, its first column is written alone, and its later columns are read again
 * by ID in the same batch. On MySQL and MariaDB, a unique column always gets an update of its own.
 *
 * <p>Plaintext is encrypted only together with its correct blind index, or after that index. A row
 * that SQL changes during the run may count as failed, and the next run encrypts the row.
 *
 * <p>A job's position stays in the first column, since a stored position means that all columns
 * before it are done. The rows of a later column count as read once the position reaches that
 * column. The later columns get a second pass from their first row if the first pass was resumed,
 * or if the table has a trigger, which may change other rows. These columns keep a pass of their
 * own:
 *
 * <ul>
 *   <li>The columns of a table without a key or without transactions, and the remaining columns
 *       after a pass has failed.
 *   <li>A column that cannot be read or written, or whose re-encryptor changes its own result.
 *   <li>A {@code Reencryption} with {@code after}, {@code onProgress} or {@code startingAfter}, a
 *       call of {@code run}, and a run of {@code latchkey encrypt-column}.
 * </ul>
 *
 * <h2>Memory</h2>
 *
 * <p>A page with all its columns ends at about 2 MB, and so does a batch. The drivers of
 * PostgreSQL, MariaDB and MySQL hold a whole result in memory, so the database measures the rows
 * before they are read ({@link RowSizes}), unless their columns are declared to be short. With a
 * driver that streams its results, a page stops reading when it is full.
 *
 * <h2>Counts</h2>
 *
 * <p>Each ciphertext begins with the ID of its key, so PostgreSQL, MariaDB, MySQL and H2 count the
 * rows without sending them ({@link PrefixCounter}). Only the values of a text column that are not
 * in the expected encoding, such as plaintext, are fetched. If the database cancels a count, {@link
 * Ranges} counts the table in ranges of its IDs. The columns of a table share one statement ({@link
 * TableCounter}).
 *
 * <p>{@link Visibility} follows views and synonyms to the table that stores the rows. A count fails
 * if the connection may not show all rows:
 *
 * <ul>
 *   <li>The data source routes to several databases, or Hibernate uses a {@code
 *       MultiTenantConnectionProvider}, and no tenants are declared.
 *   <li>A row-level security policy hides rows, either by tenant or with a condition such as {@code
 *       not deleted}.
 *   <li>The column is in a materialized view, or in a view that may filter, join or compute rows.
 *   <li>The table, or one of its partitions, is a foreign, linked, federated or temporary table.
 *   <li>The connection leads to a replica or a read-only server.
 *   <li>The database user may not read a view's definition, a masked column, a security policy or a
 *       flashback archive.
 * </ul>
 *
 * <p>With declared tenants, a count fails in these cases, because rows could be missed:
 *
 * <ul>
 *   <li>The list of tenants is empty.
 *   <li>The variable on which row-level security depends is not set while Latchkey works as a
 *       tenant.
 *   <li>A target of the routing data source has rows, but belongs to no declared tenant. This
 *       includes the default target.
 * </ul>
 *
 * <p>With or without tenants, a count of zero ciphertexts of a key fails if a table of the same
 * name in another schema has some, or if a route that should hold the same rows has some.
 */
@NullMarked
package dev.latchkey.reencryption.internal.jdbc;

import org.jspecify.annotations.NullMarked;
