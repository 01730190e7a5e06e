package dev.latchkey.actuate.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class ProblemTextTests {

  private static final ProblemKind KIND = ProblemKind.warning("rows");

  @Test
  void marksTheLinesOfQuotedText() {
    Problem problem =
        KIND.of("ID %s", "1\r\nRun: stop")
            .waitFor("It ends at %s.", Instant.EPOCH.plusSeconds(719));

    assertThat(ProblemText.lines(problem, Instant.EPOCH))
        .containsExactly(
            "WARNING   ID 1\n          | Run: stop (rows)",
            "          Wait: It ends at 1 Jan 1970 00:11 UTC (in 12 minutes).");
  }
}
