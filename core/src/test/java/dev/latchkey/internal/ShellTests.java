package dev.latchkey.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.machine.Machine;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ShellTests {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "my app",
        "x`touch y`",
        "$(touch y)",
        "it's",
        "a;touch y",
        "a\nb",
        "\033[2J%s\\",
        "*",
        "~",
        "#a",
        "rds!db",
        "-`ü`",
        "\"",
        "{a,b}"
      })
  void passesAnArgumentUnchanged(String argument, @TempDir Path directory) throws IOException {
    String command = Shell.command("printf '[%%s]' %s", argument);

    Process shell = Machine.sh().directory(directory.toFile()).start();
    try (OutputStream input = shell.getOutputStream()) {
      input.write(command.getBytes(UTF_8));
    }

    assertThat(shell.getInputStream()).asString(UTF_8).isEqualTo("[" + argument + "]");
    assertThat(directory).isEmptyDirectory();
    assertThat(command).doesNotContainPattern("[`\\p{Cntrl}]");
  }

  @Test
  void quotesAPathForEachShellOfWindows() {
    assertThat(Shell.quote("C:\\Users\\O'Brien\\my shop.jar", true))
        .isEqualTo("\"C:\\Users\\O'Brien\\my shop.jar\"");
    assertThat(Shell.quote("C:\\$(touch y)", true)).isEqualTo("'C:\\$(touch y)'");
    assertThat(Shell.quote("C:\\shop\\", true)).isEqualTo("'C:\\shop\\'");
  }

  @Test
  void leavesAPlainArgumentAsItIs() {
    assertThat(Shell.command("vault kv get %s", "secret/orders-db"))
        .isEqualTo("vault kv get secret/orders-db");
  }

  @Test
  void escapesControlCharactersOfANameButKeepsTheLinesOfAText() {
    assertThat(Printable.text("Run:\n\n  a\007")).isEqualTo("Run:\n\n  a<U+0007>");
    assertThat(Printable.name("a\nb")).isEqualTo("a<U+000A>b");
  }
}
