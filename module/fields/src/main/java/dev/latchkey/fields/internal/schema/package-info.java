/**
 * The one judge of whether a table suits its encrypted attributes, its rules and its verdict.
 *
 * <h2>Findings at startup</h2>
 *
 * <p>These findings fail startup:
 *
 * <ul>
 *   <li>The column's type cannot hold a ciphertext, as with a number, an enum, {@code jsonb} or
 *       {@code oid}.
 *   <li>The column is too short for even the shortest ciphertext, or an index column is too short
 *       for the index.
 *   <li>A check constraint rejects ciphertexts.
 *   <li>The column of a large object attribute contains the IDs of large objects instead of their
 *       text.
 *   <li>A foreign key without {@code on update cascade} refers to the column.
 *   <li>A trigger replaces the column's value in every row with a computed value. If the trigger is
 *       created later, saves fail.
 * </ul>
 *
 * <p>If a column has the mode {@code Plaintext.WRITE}, a length, a check constraint, a foreign key
 * or a trigger does not fail startup. A unique key that covers the value, and has no twin on the
 * blind index, fails only the first deployment that encrypts the column.
 *
 * <p>In any mode, these findings cause only a warning:
 *
 * <ul>
 *   <li>A foreign key with {@code on update cascade} refers to the column, or the column refers to
 *       another column.
 *   <li>A trigger assigns to the column in some other way, or a generated column is computed from
 *       the column.
 *   <li>The column is too short for the length that a JPA mapping declares, or a check constraint
 *       rejects the ciphertexts of that length. A value that does not fit is refused when it is
 *       saved, even if the database would silently cut the value off.
 *   <li>The column has a default. An insert that would store the default is refused.
 *   <li>The table does not exist, or the database is not reachable.
 * </ul>
 */
@NullMarked
package dev.latchkey.fields.internal.schema;

import org.jspecify.annotations.NullMarked;
