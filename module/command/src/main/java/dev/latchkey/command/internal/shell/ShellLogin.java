package dev.latchkey.command.internal.shell;

import dev.latchkey.LatchkeyException;
import dev.latchkey.property.internal.TextFiles;
import dev.latchkey.vault.internal.shell.HomeDirectory;
import dev.latchkey.vault.internal.shell.ShellVariables;
import dev.latchkey.vault.internal.shell.Variable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The login of Vault's command in the user's shell.
 *
 * @param source where the token is, such as {@code the token in VAULT_TOKEN}
 * @param token empty if an agent adds the token
 */
public record ShellLogin(String source, String token) {

  /**
   * Finds the login in the order of Vault's command; empty if the shell has none for the server.
   *
   * @throws LatchkeyException if the token helper fails, or the token file is not usable
   */
  public static Optional<ShellLogin> find(ShellVariables shell) {
    if (!shell.isForServer()) {
      return Optional.empty();
    }
    return shell
        .find("TOKEN")
        .map(each -> new ShellLogin("the token in " + each, each.value()))
        .or(() -> stored(shell))
        .or(
            () ->
                shell
                    .find("AGENT_ADDR")
                    .map(each -> new ShellLogin("the login of the agent in " + each, "")));
  }

  public boolean isOfAgent() {
    return token.isEmpty();
  }

  private static Optional<ShellLogin> stored(ShellVariables shell) {
    ShellLogin login =
        TokenHelper.of(shell)
            .map(helper -> new ShellLogin("the token from " + helper.program(), helper.get()))
            .orElseGet(() -> inFile(shell));
    if (!login.token.chars().allMatch(c -> c > ' ' && c < 0x7f)) {
      throw new LatchkeyException(
          "Cannot use %s: it contains an invalid character".formatted(login.source),
          "Run `vault login` again.");
    }
    return Optional.of(login).filter(each -> !each.token.isEmpty());
  }

  private static ShellLogin inFile(ShellVariables shell) {
    String name = shell.find("TOKEN_PATH").map(Variable::value).orElse("~/.vault-token");
    Path file = HomeDirectory.of(shell.all()).expand(name);
    try {
      return new ShellLogin(
          "the token in " + name,
          Files.isRegularFile(file) ? TextFiles.read(file, "The token file " + file).strip() : "");
    } catch (IOException ex) {
      throw new LatchkeyException(
          "Cannot read the token file " + file, "Check its permissions, or set VAULT_TOKEN.", ex);
    }
  }

  @Override
  public String toString() {
    return source;
  }
}
