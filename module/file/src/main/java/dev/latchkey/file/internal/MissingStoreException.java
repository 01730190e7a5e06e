package dev.latchkey.file.internal;

import dev.latchkey.LatchkeyException;
import java.nio.file.Path;

/** A directory has no embedded store, and the caller must not create one. */
public final class MissingStoreException extends LatchkeyException {

  MissingStoreException(Path directory) {
    super(
        "There is no embedded store at %s".formatted(directory),
        "Name the directory that latchkey.store.file.directory was set to, or '.latchkey' in the"
            + " working directory if it was not set. To use Vault, set latchkey.vault.uri."
            + " With a master key, set latchkey.sealed-file for secrets, and latchkey.store.type=jdbc for keysets.");
  }
}
