/**
 * The embedded store: one encrypted file in a directory that only its owner can access.
 *
 * <p>{@link FileStore} is the entry. The store's directory, by default {@code .latchkey}, has mode
 * 0700 from its creation, and contains these files:
 *
 * <ul>
 *   <li>{@code store} has everything, encrypted, and mode 0600. A file that was changed, truncated,
 *       swapped or taken from elsewhere does not open, and is never replaced with a new store. A
 *       rollback is noticed and refused while the application runs, but cannot be detected while it
 *       is stopped.
 *   <li>{@code lock} names the process that has opened the store.
 *   <li>{@code .gitignore} keeps the directory out of Git.
 *   <li>{@code development-ca.pem} is public, and exists only with {@code latchkey.certificates}.
 * </ul>
 *
 * <p>The store's key is in {@code ~/.config/latchkey/<store-id>.key} by default, with mode 0600 in
 * a directory with mode 0700. Every program of the same user can read that key.
 *
 * <p>Each write replaces the file {@code store}. The replaced file is overwritten with zeros,
 * synced to the disk, and removed. If the process crashes first, the next startup does this. A file
 * that is not known to have a single hard link is only removed, since a backup may share it. A
 * destruction writes the store without the key, and reads back what it wrote. Its receipt says
 * whether every file that was replaced since the store was opened could be overwritten ({@link
 * Replaced}). That is unknown for the files of earlier processes, and the receipt says so too.
 *
 * <p>The store's directory is created if it does not exist. The log warns if another store exists
 * in a parent directory or a subdirectory, and warns once if secrets are read from the embedded
 * store outside of development. Startup fails if the store's key file is missing, or contains a
 * different key.
 */
@NullMarked
package dev.latchkey.file.internal;

import org.jspecify.annotations.NullMarked;
