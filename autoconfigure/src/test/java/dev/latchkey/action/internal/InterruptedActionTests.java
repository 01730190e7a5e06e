package dev.latchkey.action.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advice after Ctrl+C or SIGTERM. */
final class InterruptedActionTests {

  @ParameterizedTest
  @CsvSource({
    "action=reencrypt all-keysets=true, true",
    "action=reencrypt keyset=orders, false",
    "action=reencrypt keyset=orders all-keysets=false, false",
    "action=compromise all-keysets=true, false",
    "action=destroy all-keysets=true key=compromised, false"
  })
  void asksToRepeatOnlyTheRunsOfAllKeysets(String options, boolean isRepeated) {
    String advice = afterSignal(options);

    assertThat(advice).startsWith("The action was interrupted");
    assertThat(advice.contains("Run the same command again")).isEqualTo(isRepeated);
    assertThat(advice.contains("A running instance resumes")).isNotEqualTo(isRepeated);
    assertThat(advice.contains("Before you repeat any other action")).isNotEqualTo(isRepeated);
  }

  private static String afterSignal(String options) {
    Arguments arguments =
        Arguments.of(Stream.of(options.split(" ", -1)).map("--latchkey."::concat).toList());
    List<Runnable> hooks = new ArrayList<>();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream before = System.out;
    System.setOut(new PrintStream(out, true, UTF_8));
    ActionProcess process =
        new ActionProcess(new Jvm("", hooks::add, code -> {}), /* printsJson= */ false);
    try {
      process.begin(arguments);
      hooks.forEach(Runnable::run);
    } finally {
      process.withdraw();
      System.setOut(before);
    }
    return out.toString(UTF_8);
  }
}
