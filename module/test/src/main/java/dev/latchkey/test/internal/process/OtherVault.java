package dev.latchkey.test.internal.process;

import java.nio.file.Path;
import java.util.Optional;

/** A service that lets Latchkey's own build run its tests with another server than OpenBao. */
public interface OtherVault {

  /** The binary of the server, or empty for the usual one. */
  Optional<Path> binary();
}
