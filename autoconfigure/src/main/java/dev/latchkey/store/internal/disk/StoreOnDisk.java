package dev.latchkey.store.internal.disk;

import java.nio.file.Path;

/** The connection to a store that is a directory of this machine. */
public interface StoreOnDisk {

  /** The absolute path of the directory that is in use. */
  Path directory();
}
