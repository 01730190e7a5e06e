package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Commands also work in PowerShell. If one cannot, its section has a block for PowerShell, or the
 * section or the page's introduction says "POSIX shell".
 */
class PowerShellTests {

  private static final Pattern SPAN = Pattern.compile("`([^`]+)`");

  private static final Pattern POSIX_SHELL = Pattern.compile("POSIX\\s+shell");

  static Stream<Page> pages() {
    return Page.all();
  }

  @ParameterizedTest
  @MethodSource("pages")
  void commandsOfAPageWork(Page page) {
    assertThat(problems(page.text())).isEmpty();
  }

  @Test
  void commandsThatSamplesPrintWork() {
    List<Command> printed =
        Stream.of(
                "samples/quickstart/vault/start.sh",
                "samples/quickstart/src/main/java/dev/latchkey/samples/quickstart/WhatNext.java")
            .flatMap(file -> Page.of(file).text().lines())
            .filter(line -> line.matches("\\s*(mvn|curl) .*"))
            .flatMap(line -> Command.in(line.replace("%1$s", "8080")))
            .toList();

    assertThat(printed).hasSizeGreaterThan(5).noneMatch(Command::needsPosixShell);
    assertThat(printed.stream().flatMap(Command::missingQuotes)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mvn -Dmaven.test.skip=true verify",
        "mvn -Dargs=a.b verify",
        "mvn -Dx.y=\"a b\" verify",
        "mvn -Dtest=A,B test",
        "mvn -Ddirectory=$HOME test",
        "./latchkeyw secret put @a",
        "curl -d @body.json localhost"
      })
  void refusesMissingQuotesWhereverTheCommandIs(String command) {
    assertThat(problems("In a POSIX shell:\n\n    " + command)).hasSize(1);
    assertThat(problems("Run `" + command + "`.")).hasSize(1);
    assertThat(problems("```powershell\n" + command + "\n```")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "curl -s \\",
        "curl -d \"{\\\"a\\\":1}\" localhost",
        "curl -H \"Token: $TOKEN\" localhost",
        "curl localhost | sed 1d",
        "TOKEN=x mvn verify",
        "key=$(aws kms create-key)",
        "export TOKEN=x",
        "java -jar a.jar < key.pem",
        "vault write a - <<'END'",
        "samples/start.sh",
        ".ci/run"
      })
  void refusesPosixSyntaxUnlessItsSectionHasAnAlternative(String command) {
    String section = "\n## One\n\n```sh\n" + command + "\n```\n";

    assertThat(problems(section + "\n## Two\n\nIn a POSIX shell.")).hasSize(1);
    assertThat(problems(section + "\n```powershell\nGet-Date\n```")).isEmpty();
    assertThat(problems("This needs a POSIX shell.\n" + section)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mvn \"-Dmaven.test.skip=true\" \"-Ddirectory=$HOME\" -Dargs=\"get a.b\" -Dtest=A#b verify",
        "java -jar shop.jar --latchkey.print-policy=application | vault policy write <name> -",
        "curl -d '{\"price\":\"$1 < $2\"}' localhost:8080/orders"
      })
  void acceptsWhatBothShellsReadAlike(String command) {
    assertThat(Command.in(command)).hasSize(1);
    assertThat(problems("    " + command)).isEmpty();
  }

  private static List<String> problems(String page) {
    List<String> problems = new ArrayList<>();
    List<String> sections = List.of(page.split("(?m)^(?=##+ )", -1));
    for (String section : sections) {
      List<String> prose = new Page(Path.of(""), section).prose().map(Page.Line::text).toList();
      List<Command> blocks =
          section.lines().filter(line -> !prose.contains(line)).flatMap(Command::in).toList();
      Stream<Command> spans =
          SPAN.matcher(String.join(" ", prose))
              .results()
              .flatMap(span -> Command.in(span.group(1)));
      Stream.concat(blocks.stream(), spans).flatMap(Command::missingQuotes).forEach(problems::add);
      if (!section.contains("```powershell")
          && !POSIX_SHELL.matcher(sections.get(0) + section).find()) {
        blocks.stream()
            .filter(Command::needsPosixShell)
            .map(command -> command.text() + ": add a powershell block, or say 'POSIX shell'")
            .forEach(problems::add);
      }
    }
    return problems;
  }
}
