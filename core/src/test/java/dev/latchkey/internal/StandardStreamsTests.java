package dev.latchkey.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.test.internal.process.JavaProcess;
import dev.latchkey.test.internal.process.Programs;
import java.io.IOException;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandardStreamsTests {

  @Test
  void writesUtf8ToAPipe() throws IOException {
    ProcessBuilder java = JavaProcess.of(Printer.class.getName());
    java.environment().put("LC_ALL", "C");

    assertThat(Programs.run(java).lines()).containsExactly("Hasło", "Hasło", "Hasło");
  }

  @ParameterizedTest
  @CsvSource({"cp850, false, false", "Cp1252, true, false", "Cp1252, false, true"})
  void leavesATerminalItsEncoding(String encoding, boolean hasTerminal, boolean isRedirected) {
    Properties system = new Properties();
    system.setProperty("native.encoding", "Cp1252");
    system.setProperty("stdout.encoding", encoding);

    assertThat(StandardStreams.isRedirected("stdout", system, () -> hasTerminal))
        .isEqualTo(isRedirected);
  }

  static final class Printer {

    private Printer() {}

    public static void main(String[] arguments) {
      StandardStreams.out().println("Hasło");
      StandardStreams.outWriter().println("Hasło");
      StandardStreams.errWriter().println("Hasło");
    }
  }
}
