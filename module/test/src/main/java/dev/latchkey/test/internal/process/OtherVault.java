package dev.latchkey.test.internal.process;

import java.nio.file.Path;
import java.util.Optional;

/** A service that lets Latchkey's own build run its tests with another server than OpenBao. */
public interface OtherVault {

  /** Returns the server's binary, or empty for the default server. */
  Optional<Path> binary();
}
