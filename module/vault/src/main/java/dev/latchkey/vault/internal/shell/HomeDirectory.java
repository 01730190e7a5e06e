package dev.latchkey.vault.internal.shell;

import dev.latchkey.internal.UserPaths;
import java.nio.file.Path;
import java.util.Map;

/** The directory that {@code ~} means at the start of a path. */
public record HomeDirectory(String path) {

  /** Prefers {@code HOME}, as {@code vault login} does. The JVM does not read that variable. */
  public static HomeDirectory of(Map<String, String> variables) {
    return new HomeDirectory(UserPaths.home(variables));
  }

  public Path expand(String file) {
    return Path.of(UserPaths.expand(file, path));
  }
}
