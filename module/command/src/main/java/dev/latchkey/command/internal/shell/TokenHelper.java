package dev.latchkey.command.internal.shell;

import dev.latchkey.LatchkeyException;
import dev.latchkey.internal.Shell;
import dev.latchkey.property.internal.TextFiles;
import dev.latchkey.vault.internal.shell.HomeDirectory;
import dev.latchkey.vault.internal.shell.ShellVariables;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The program in which {@code vault login} stores its token, if the user has configured one. */
record TokenHelper(Path program, ShellVariables shell) {

  /** A comment, or the only setting of the file, in HCL or JSON. */
  private static final Pattern SETTING =
      Pattern.compile(
          "(?:#|//).*|(?s:/\\*.*?\\*/)|\\btoken_helper\"?\\s*[=:]\\s*(\"(?:[^\"\\\\]|\\\\.)++\")");

  static Optional<TokenHelper> of(ShellVariables shell) {
    List<String> defaults =
        shell.isOnlyForBao() ? List.of("~/.bao") : List.of("~/.vault", "~/.bao");
    return shell.find("CONFIG_PATH").map(each -> List.of(each.value())).orElse(defaults).stream()
        .map(HomeDirectory.of(shell.all())::expand)
        .filter(Files::isRegularFile)
        .flatMap(file -> programIn(file).stream())
        .findFirst()
        .map(program -> new TokenHelper(program, shell));
  }

  private static Optional<Path> programIn(Path file) {
    try {
      return SETTING
          .matcher(TextFiles.read(file, "The file " + file))
          .results()
          .map(each -> each.group(1))
          .filter(Objects::nonNull)
          .findFirst()
          .map(
              quoted ->
                  Path.of(JsonMapper.shared().readValue(quoted, String.class)).toAbsolutePath());
    } catch (IOException | JacksonException | InvalidPathException ex) {
      throw new LatchkeyException(
          "Cannot read token_helper in " + file, "Correct the file, or set VAULT_TOKEN.", ex);
    }
  }

  /** Runs the program, and returns the token, or an empty text. Its errors may quote the token. */
  String get() {
    ProcessBuilder builder =
        new ProcessBuilder(program.toString(), "get")
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    builder.environment().clear();
    builder.environment().putAll(shell.all());
    // a helper can have a token for each address, and reads either variable
    shell
        .find("ADDR")
        .ifPresent(
            address ->
                builder
                    .environment()
                    .putAll(Map.of("VAULT_ADDR", address.value(), "BAO_ADDR", address.value())));
    try {
      Process process = builder.start();
      process.getOutputStream().close();
      try (InputStream output = process.getInputStream()) {
        String token = TextFiles.read(output, "The output of " + program).strip();
        if (process.waitFor() != 0) {
          throw failure("exited with code " + process.exitValue());
        }
        return token;
      }
    } catch (IOException ex) {
      throw failure("cannot be started");
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      throw failure("was interrupted");
    }
  }

  private LatchkeyException failure(String problem) {
    return new LatchkeyException(
        "The token helper %s %s".formatted(program, problem),
        Shell.command("Run `%s get` for its error, or set VAULT_TOKEN.", program));
  }
}
