/**
 * The data that is encrypted with a keyset, and whether it allows a key to end or the keyset to
 * rotate. {@link dev.latchkey.key.rotation.internal.data.KeysetData} is the entry. Internal: not
 * for applications.
 *
 * <p>The <em>references</em> to a key are the rows and other data that the key has encrypted. A key
 * <em>ends</em> when it is disabled or destroyed.
 *
 * <h2>Counts</h2>
 *
 * <p>{@link References} counts when a key is due to end, and once more right before the key is
 * erased. In the background, one row is proof enough to keep a key. That check therefore stops at
 * the first row, stores no count, and begins with the same row the next time. It is repeated after
 * ten minutes, and for a retired key with a backoff of up to six hours, which the end of a run
 * resets. A check without a finding has seen all rows. A count of zero permits only the step that
 * immediately follows it. Counting does not delay the refresh of the keyset, and a count that takes
 * longer than ten seconds causes a warning. A failed count is repeated at a later refresh, with a
 * backoff from ten seconds to ten minutes. The status shows the message and the fix of a {@code
 * LatchkeyException}, but only the type of any other exception.
 *
 * <p>A key that is due is checked at the next refresh after a run, and within ten minutes after the
 * action {@code count} has found no rows.
 *
 * <p>At startup, each instance adds the names of the data that it counts to the document {@code
 * <keyset>.references} ({@link RegisteredData}). An encrypted attribute or its blind index is
 * listed for its own keyset. A {@code Reencryption} or {@code KeyReferences} bean is listed for the
 * keysets that it covers, or for all keysets if it covers none. An instance that still has the data
 * refuses the action {@code forget}, and adds a name again that another instance has removed.
 * Running instances also store their names again after the store was restored, and the list moves
 * with its keyset to another store. The list also notes the former converter of a column, for as
 * long as rows need it.
 *
 * <p>An instance that was cut off, and finds that a key that it has used is no longer usable,
 * counts the data of that key ({@link StrandedData}). If the keyset has no data that can be
 * counted, the instance instead checks whether it encrypted anything during an outage that lasted
 * longer than {@code max-staleness} ({@link UncountedWrites}).
 *
 * <p>If an instance fails to decrypt a value because its key is disabled or scheduled for
 * destruction, the status reports that for an hour. Destroyed and unknown keys are reported only
 * for encrypted fields, because other ciphertexts may come from a client, which can send any key
 * ID.
 *
 * <h2>Unique indexes</h2>
 *
 * <p>Before each rotation, {@link Uniqueness} asks the database whether one of the keyset's columns
 * is unique. If that query fails, or if another instance has registered data that this instance
 * lacks, the keyset is treated as if it had a unique column.
 *
 * <p>A keyset whose index has a next column rotates in two steps, and has no next key between them.
 * An instance or a database backup that lags by one step still shares the key of one column with
 * the others. After two steps it shares none, which is why the steps are half a period apart.
 * {@code rotate} and {@code compromise} make the steps due until the active key is replaced. The
 * request is stored in the keyset, so it survives a restart. A step that is due has three
 * conditions ({@link StepCondition}):
 *
 * <ol>
 *   <li>All instances have followed the last change of either key, and the first run with a new
 *       next column. That takes {@code max-staleness} plus {@code drain}, or {@code
 *       emergency-propagation} while the active key is compromised. An instance that maps the index
 *       without its next column restarts this wait.
 *   <li>Each unique constraint of each tenant exists on both columns, and no index names an unknown
 *       key.
 *   <li>A run that began after the wait has found both indexes of every row correct, and has ended
 *       in about the last ten minutes. The order matters, because an instance that lags could write
 *       an old index into a row that an earlier check has already read. A run that changes a row is
 *       repeated. If rows fail or keep becoming wrong, the pause between runs doubles up to six
 *       hours, but {@code reencrypt} starts a run immediately.
 * </ol>
 *
 * <p>Only an instance that has all indexes of the keyset takes a step.
 *
 * <h2>How a run resumes</h2>
 *
 * <p>A <em>run</em> is one execution of a re-encryption. If the instance that performs the run
 * shuts down, another instance resumes after the last reported row, within one refresh interval. If
 * the instance crashes, another instance resumes after three missed progress reports plus at most
 * one refresh interval. If the database or the store fails, the run's {@code problem} shows why,
 * and an instance tries again later.
 *
 * <p>The run starts again from the first row if the resuming instance has a different set of tables
 * and columns, if the keyset rotates before the run is complete, or if the tenants that precede the
 * current tenant by name have changed.
 *
 * <p>After the store is restored from a backup, an instance may hold keys that the store lacks.
 * Such an instance refuses {@code reencrypt}, starts no automatic run, and stops a current run at
 * its next progress report.
 *
 * <h2>Automatic runs</h2>
 *
 * <p>If a keyset re-encrypts automatically, an instance starts a further run in two cases:
 *
 * <ul>
 *   <li>The instance's count finds rows with an older key. That happens after the database was
 *       restored, after a run on a snapshot, or when another instance was late to notice the
 *       rotation. Rows that have failed start one further run at most, and an action from the jar
 *       starts none. The {@code JdbcColumn} of a {@code Reencryption} bean has no regular count, so
 *       each running instance counts such a column after a run.
 *   <li>Rows still have a key whose {@code decrypt-for} is over.
 * </ul>
 *
 * <p>If the further run changes no row, the next run waits for an hour, or for a day if rows
 * failed. Once in each refresh interval, each instance reads the failed rows that the status lists,
 * and removes the rows that were deleted or have become readable.
 *
 * <h2>Recent uses</h2>
 *
 * <p>A recent use of a key blocks {@code disable} and {@code schedule-destroy}. Decrypting during a
 * re-encryption does not count as a use. Uses from before the end of a complete re-encryption, and
 * the uses of a key that is already disabled, do not block an action.
 *
 * <p>The field {@code risk} of the response shows how often and when this instance has used the
 * key. Within {@code rotation.emergency-propagation} after a rotation, the field also warns that
 * other instances may still write with the key. The field is absent only if the keyset's data is
 * counted, the key's uses can be counted, this instance has not used the key, and the key was not
 * active within that time.
 *
 * <h2>Environments that share a keyset</h2>
 *
 * <p>To notice that environments share a keyset, each instance stores the name of its database next
 * to the keyset, such as {@code database shop of server 7725}. The newer deployment reports the
 * problem {@code keyset-shared} when it starts, and the older deployment reports the problem when
 * the keys next change. An action from the jar compares its database too, but stores no name.
 */
@NullMarked
package dev.latchkey.key.rotation.internal.data;

import org.jspecify.annotations.NullMarked;
