package dev.latchkey.command.internal.scan;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class OutputLinesTests {

  @Test
  void passesOnOrdinaryLinesWhole() throws IOException {
    assertThat(linesOf("one\ntwo\r\n\nthr\u00e9e\rfour"))
        .containsExactly("one", "two", "thr\u00e9e", "four");
  }

  @Test
  void keepsATraceWholeWhereverALongLineIsDivided() throws IOException {
    String trace = "s\0".repeat(63);
    for (int before = 0; before <= trace.length(); before += 21) {
      String line = "a".repeat(OutputLines.MAX_LENGTH - before) + trace + "b".repeat(100_000);

      List<String> parts = linesOf(line);

      assertThat(parts.stream().map(String::length)).allMatch(it -> it <= OutputLines.MAX_LENGTH);
      assertThat(parts.stream().map(it -> it.contains(trace))).contains(true);
      assertThat(parts.stream().map(it -> it.charAt(0))).containsExactly('a', '\0', '\0');
    }
  }

  private static List<String> linesOf(String output) throws IOException {
    List<String> lines = new ArrayList<>();
    OutputLines.read(new ByteArrayInputStream(output.getBytes(ISO_8859_1)), lines::add);
    return lines;
  }
}
