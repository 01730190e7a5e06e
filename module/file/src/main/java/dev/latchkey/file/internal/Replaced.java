package dev.latchkey.file.internal;

import java.nio.file.Path;
import java.time.Instant;

/**
 * What happened to the files that the store's file replaced.
 *
 * @param since start of the time that this covers
 * @param allOverwritten whether each was overwritten before it was removed
 */
record Replaced(Instant since, boolean allOverwritten) {

  Replaced with(boolean overwritten) {
    return new Replaced(since, allOverwritten && overwritten);
  }

  /** Says for a receipt what has happened to the files that the store's file has replaced. */
  String evidence(Path file) {
    if (!OwnerOnly.countsNames(file)) {
      return "The files that it replaced were removed without being overwritten, because the file system does not show whether a backup shares them through a hard link.";
    }
    return allOverwritten
        ? "Every file that it replaced since the store was opened (%s) was overwritten with zeros, synced and removed."
            .formatted(since)
        : "The files that it replaced are removed, but not all of them could be overwritten first since the store was opened (%s): the file system did not allow it."
            .formatted(since);
  }
}
