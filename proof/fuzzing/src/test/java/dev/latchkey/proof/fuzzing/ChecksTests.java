package dev.latchkey.proof.fuzzing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.LatchkeyException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Shows that each kind of defect is a finding. */
class ChecksTests {

  private static final Input INPUT = new Input("parser", "");

  @Test
  void acceptsRefusal() throws Exception {
    assertThat(throwing(new LatchkeyException("Invalid", "Correct it.")).run(INPUT)).isFalse();
  }

  @Test
  void findsOtherException() {
    assertThatIllegalStateException()
        .isThrownBy(() -> throwing(new IllegalStateException()).run(INPUT));
  }

  @Test
  void findsSecretInActionOrCause() {
    Exception cause = new Exception(Base64.getEncoder().encodeToString(Canary.bytes()));
    for (LatchkeyException each :
        List.of(
            new LatchkeyException("Invalid", "Correct it.\n\nIt is:\n\n" + Canary.TEXT),
            new LatchkeyException("Invalid", "Correct it.", cause))) {
      assertThatThrownBy(() -> throwing(each).run(INPUT)).hasMessage("The secret is in a message");
    }
  }

  @Test
  void findsSlowParser() {
    Target.Parser slow =
        content -> {
          ThreadMXBean threads = ManagementFactory.getThreadMXBean();
          long start = threads.getCurrentThreadCpuTime();
          while (threads.getCurrentThreadCpuTime() == start) {
            Thread.onSpinWait();
          }
          return true;
        };

    assertThatThrownBy(() -> new Checks(() -> Map.of("parser", slow), Duration.ZERO).run(INPUT))
        .hasMessageStartingWith("Parsing takes longer");
  }

  @Test
  void expandsMarks() {
    assertThat(new Input("", "a<<<bc>>>d").content())
        .asString(UTF_8)
        .isEqualTo("a" + "bc".repeat(5_000) + "d");
    assertThat(new Input("", "{\"a~~~null~~~\":[1,\"x\"],\"b\":2}").content())
        .asString(UTF_8)
        .isEqualTo("{\"a\":null,\"b\":2}");
  }

  private static Checks throwing(RuntimeException failure) {
    Target.Parser parser =
        content -> {
          throw failure;
        };
    return new Checks(() -> Map.of("parser", parser));
  }
}
