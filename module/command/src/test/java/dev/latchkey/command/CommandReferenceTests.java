package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/**
 * The reference page ends with the help of every subcommand. {@code -Ddocs.write=true} writes it.
 */
class CommandReferenceTests {

  private static final Path PAGE = Path.of("../../docs/reference/command.md");

  @Test
  void pageShowsTheHelpOfEverySubcommand() throws IOException {
    String page = Files.readString(PAGE);
    String expected =
        page.substring(0, page.indexOf("\n## latchkey\n"))
            + sections(new CommandLine(LatchkeyCommand.class).setUsageHelpWidth(100));

    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(PAGE, expected);
    }

    assertThat(PAGE).content().isEqualTo(expected).contains("\n## latchkey secret copy\n");
  }

  private static String sections(CommandLine command) {
    StringBuilder text =
        new StringBuilder(
            "\n## %s\n\n```text\n%s\n```\n"
                .formatted(
                    command.getCommandSpec().qualifiedName(),
                    String.join(
                        "\n",
                        command
                            .getUsageMessage(Ansi.OFF)
                            .lines()
                            .map(String::stripTrailing)
                            .toList())));
    command.getSubcommands().values().forEach(each -> text.append(sections(each)));
    return text.toString();
  }
}
