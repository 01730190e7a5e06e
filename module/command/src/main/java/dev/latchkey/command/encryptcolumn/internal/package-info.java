/**
 * The command {@code latchkey encrypt-column}.
 *
 * <h2>The plan</h2>
 *
 * <p>The step that is due follows from the rows, the catalog and the configured mode. No migration
 * is saved while the report has a line {@code Before step} for that step, and step 3 is saved only
 * when every row has its blind index. {@code --with-pause} joins steps 1 and 3, so any such line
 * prevents saving. That option also plans JPA's quoted names and embeddables, and creates the table
 * of the keysets if that table is missing and no file of the project creates it ({@link
 * StoreTable}). {@code --write-properties} replaces no value, and does not set the mode of a column
 * that is already encrypted.
 *
 * <p>The size of a column follows from the declared length, or from the longest row if that is
 * longer. A column that is large enough stays as it is, and the tables of Hibernate Envers are
 * widened too. A column that is already encrypted counts as too short only for a declared length,
 * or after a value did not fit. On MySQL and MariaDB, a database index that would become too wide
 * is limited to a prefix, and columns that would exceed the size of a row become {@code text}.
 *
 * <p>Without {@code --classes}, the command works on the application's own module if that module
 * has encrypted attributes, and lists the attributes of other modules without an effect on the exit
 * code. {@code --with-pause} without {@code --classes} always covers all modules.
 *
 * <h2>Columns that are left to the application</h2>
 *
 * <p>The command derives the names of tables and columns as Spring Boot does. Each ciphertext is
 * bound to these names, so a wrong name would make the rows unreadable. The command therefore
 * leaves these columns to the action {@code reencrypt}:
 *
 * <ul>
 *   <li>Attributes of embeddables, of entity subclasses, and of entities with several ID attributes
 *   <li>Attributes with quoted names, with {@code AttributeOverride}, or with annotations on their
 *       getters
 *   <li>Attributes with a type or a converter that the application defines
 *   <li>Attributes whose plaintext depends on the application's time zone or settings: {@code
 *       Date}, {@code Calendar}, {@code Duration} and {@code OffsetTime}
 *   <li>Attributes with {@code formerly}, and the columns of blind indexes
 *   <li>All columns, if the application has its own naming strategy, XML mappings, its own {@code
 *       EntityManagerFactory}, or several databases
 * </ul>
 *
 * <p>{@code --apply} also leaves a column alone if the column is in {@code Plaintext.WRITE}, if a
 * row would not fit, if a blind index is missing or differs from its value, or if the index column
 * lacks a required unique index.
 */
@NullMarked
package dev.latchkey.command.encryptcolumn.internal;

import org.jspecify.annotations.NullMarked;
