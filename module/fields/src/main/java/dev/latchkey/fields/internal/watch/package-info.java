/**
 * Checks the tables and rows of an application, at startup and in the background.
 *
 * <p>{@link EncryptedColumns} is the entry. A <em>pass</em> is one count of a whole column, which
 * is read in bounded parts ({@link Pass}). A <em>probe</em> is a short query that only asks whether
 * certain rows exist. A <em>run</em> is one execution of a re-encryption. A <em>stray row</em> is
 * one of a few rows that the application cannot read.
 *
 * <h2>The sample at startup</h2>
 *
 * <p>{@link StartupChecks} decrypts 5 values among the first 25,000 rows of each column and tenant,
 * and tries up to 200 if none of those decrypts. Each query has a timeout of two seconds.
 * Decrypting the sample does not count as a recent use of a key. If one query of the catalog fails,
 * the other checks still run.
 *
 * <p>Before a keyset is created, {@link ForeignRows} searches each of its columns for up to 200
 * ciphertexts, for at most ten seconds. If that search times out, the first and the last 200 rows
 * are read instead. If an outage, a lock or a timeout prevents this sample, it is taken again
 * before the first use of the keyset, and every five seconds. A table that does not exist yet, or
 * that the database user may not read, does not delay the keyset.
 *
 * <p>Startup fails if sampled rows have the ID of a key that may still decrypt, but none of the
 * rows decrypts. Startup also fails, before it creates a keyset, if the keyset's rows are already
 * encrypted with unknown keys. If the rows of a new keyset cannot be sampled, the application
 * starts without the keyset, and the status says so. There is only a warning if some sampled rows
 * cannot be read, or if their indexes were computed with a key that the index keyset does not have.
 * In the last case, the status asks for {@code reencrypt}.
 *
 * <p>{@link MisreadColumns} compares the mapping with the columns and former converters that the
 * keysets have recorded. Where they differ, it searches the column in the same way as {@link
 * ForeignRows}. A count that finds only Latchkey's ciphertexts removes the record of a converter.
 *
 * <h2>The count in the background</h2>
 *
 * <p>A pass continues in each {@code count-interval}, or in each refresh interval while a fault is
 * known ({@link CountSchedule}). If the key of a large table is not a single number, each row can
 * be on another page, so the parts have 5,000 rows instead of 25,000. The count covers encrypted
 * attributes, their blind indexes, and the columns of a {@code FieldCipher} that have a {@code
 * Reencryption} bean. The count also follows a run or a change of keys, but no key is disabled or
 * destroyed because of it. Each count compares the next 500 values with their indexes ({@link
 * IndexSample}). A requested count reads each table once for all of its columns ({@code
 * TableGroups}).
 *
 * <p>A pass begins at a random row. Startup waits up to two seconds for the first part, and never
 * fails because of the count.
 *
 * <p>Two failed counts in a row cause the problem {@code rows-unknown}. A failed read of the
 * application that no count explains causes {@code read-failed} for an hour, or {@code
 * reads-failing} for more than ten different values of a column.
 *
 * <h2>Searches</h2>
 *
 * <p>A search sends no query to find out whether rows lack their index. Startup probes for such
 * rows on a connection of its own, for at most two seconds, and leaves the rest to the count. A
 * search that precedes the probe, as in {@code @PostConstruct} or for a new tenant, waits up to two
 * seconds for it. So does a search that would be refused, for which the probe is repeated at most
 * once a second.
 *
 * <p>{@link SearchRule} refuses searches that would miss more rows than they can find. Before the
 * rule refuses, it counts the rows with and without an index until one kind is known to be the
 * majority, or until the search for the first indexed rows times out. If it has seen only few rows
 * without an index, it stops at 25,000 indexed rows. A run that begins to fill a refused index
 * notes that in its progress.
 *
 * <p>Up to ten plaintext rows count as seed data, and up to 100 once the application has saved a
 * row. Behind a routing data source, the tenant of a search is unknown. A refusal there affects all
 * tenants, so searches are refused only if they would miss most rows both of one tenant and of all
 * tenants together. The searches of all tenants can also be refused while a run fills the index of
 * a tenant that has more than ten ciphertexts, and whose searches would miss most rows.
 *
 * <h2>Unique keys</h2>
 *
 * <p>{@link FirstDeployment} refuses a unique key that would compare ciphertexts. {@link
 * UnguardedKeys} decides whether a write has to look for a duplicate itself, from the same probes
 * and counts that searches use. The first write to a table that may have been empty starts a second
 * probe. Until that has ended, writes look for rows of other keys themselves.
 *
 * <h2>Next columns</h2>
 *
 * <p>{@link IndexPair} probes for rows with older keys in both columns of an index ({@code
 * index-unguarded}), and for such rows with a key that the instance lacks even after a refresh
 * ({@code index-key-unknown}). The probe runs at startup, after a run or a change of the keys, and
 * once per refresh interval. If {@code count-interval} is 0, the probe is repeated only until it
 * has a result, and as long as it finds such rows.
 *
 * <p>If more than a few rows have a unique index from an unknown key, no run starts automatically,
 * because the run would move those rows back to older keys. Automatic runs therefore also wait
 * until the first probe has succeeded, or has failed twice. An instance that has found such rows
 * refuses to write or search the index until it has the key, in two cases: if it cannot confirm its
 * keys as current, or if no row has a key that it has used.
 */
@NullMarked
package dev.latchkey.fields.internal.watch;

import org.jspecify.annotations.NullMarked;
