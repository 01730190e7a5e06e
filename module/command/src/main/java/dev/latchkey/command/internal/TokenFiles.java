package dev.latchkey.command.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.TextFiles;
import dev.latchkey.vault.internal.shell.HomeDirectory;
import dev.latchkey.vault.internal.shell.Variable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The files in which a project could find the user's token: the one that {@code vault login}
 * writes, and those that show the variables of a process.
 */
final class TokenFiles {

  private final List<Path> logins;
  private final HomeDirectory home;

  TokenFiles(Map<String, String> variables) {
    this(variables, List.of("BAO_TOKEN_PATH"));
  }

  /**
   * The files to keep from a server that is not the shell's. Otherwise, {@code VAULT_TOKEN_PATH}
   * does not count: only {@code bao} reads it, and applications use the name for their own files.
   */
  static TokenFiles forAnotherServer(Map<String, String> variables) {
    return Variable.first(variables, "VAULT_ADDR", "BAO_ADDR").isPresent()
        ? new TokenFiles(variables, List.of("BAO_TOKEN_PATH", "VAULT_TOKEN_PATH"))
        : new TokenFiles(variables);
  }

  private TokenFiles(Map<String, String> variables, List<String> withPaths) {
    this.home = HomeDirectory.of(variables);
    this.logins =
        Stream.concat(
                Stream.of("~/.vault-token", System.getProperty("user.home") + "/.vault-token"),
                withPaths.stream().map(variables::get))
            .filter(Objects::nonNull)
            .map(home::expand)
            .filter(Files::isRegularFile)
            .toList();
  }

  /** Whether a text is a path to a token file. */
  boolean contains(String path) {
    // Spring reads file://a/b as an absolute path
    return isToken(path) || isToken(path.replaceFirst("^file:", ""));
  }

  private boolean isToken(String path) {
    try {
      Path file = home.expand(path).toRealPath();
      for (Path each : logins) {
        if (Files.isSameFile(each, file)) {
          return true;
        }
      }
      return file.startsWith("/proc");
    } catch (IOException | InvalidPathException ex) {
      return false;
    }
  }

  Stream<String> tokens() {
    return logins.stream().flatMap(TokenFiles::read);
  }

  private static Stream<String> read(Path file) {
    try {
      return Stream.of(TextFiles.read(file, file.toString()).strip());
    } catch (IOException | LatchkeyException ex) {
      return Stream.empty(); // no login can use it
    }
  }

  /** Fails if a file that {@code configtree:} turns into a property is a token file. */
  void refuseImport(Path file) {
    if (contains(file.toString())) {
      throw new LatchkeyException(
          "spring.config.import reads %s, a file with your token".formatted(file),
          "Remove the import. To log in with your token, set VAULT_ADDR and VAULT_TOKEN.");
    }
  }
}
