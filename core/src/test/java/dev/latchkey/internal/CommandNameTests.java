package dev.latchkey.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandNameTests {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Run `%s secret keygen`, and then `%<s init`.",
        "Add it with '%s secret put'.",
        "Create a key:\n\n    %s secret keygen --key-file ~/master.key",
        "Seal a random value: `openssl rand -hex 32 | %s secret put secret/shop key`.",
        "Write it: %s secret put secret/shop password"
      })
  void namesTheProgramInEachCommand(String advice) {
    assertThat(CommandName.replaceIn(advice.formatted("latchkey"), "'$a\\b/latchkeyw'"))
        .isEqualTo(advice.formatted("'$a\\b/latchkeyw'"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Set `latchkey.store.type`.",
        "Run `bin/latchkey secret put`.",
        "Run `./latchkeyw secret put secret/latchkey check`.",
        "Run `vault policy write latchkey policy.hcl`."
      })
  void leavesOtherTextAlone(String text) {
    assertThat(CommandName.replaceIn(text, "./latchkeyw")).isEqualTo(text);
  }

  @Test
  void findsTheLauncherOfTheProject(@TempDir Path top) throws IOException {
    Path module = Files.createDirectories(top.resolve("apps/web"));
    assertThat(CommandName.ofProjectIn("`latchkey init`", module)).isEqualTo("`latchkey init`");

    Files.createFile(top.resolve("latchkeyw"));

    assertThat(CommandName.ofProjectIn("`latchkey init`", top)).isEqualTo("`./latchkeyw init`");
    assertThat(CommandName.ofProjectIn("`latchkey init`", module))
        .isEqualTo("`../../latchkeyw init`");
  }
}
