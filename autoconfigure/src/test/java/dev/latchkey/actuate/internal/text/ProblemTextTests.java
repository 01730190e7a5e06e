package dev.latchkey.actuate.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ProblemTextTests {

  private static final ProblemKind KIND = ProblemKind.warning("rows");

  @Test
  void showsTheRemedyOfTwoColumnsOnceWithItsRiskFirst() {
    List<Problem> problems =
        Stream.of("a", "b")
            .map(it -> KIND.of("%s is wrong", it).run(List.of("fix")).risking("It is slow."))
            .toList();

    assertThat(ProblemText.lines(problems, Instant.EPOCH))
        .containsExactly(
            "WARNING   a is wrong (rows)",
            "WARNING   b is wrong (rows)",
            "          Risk: It is slow.",
            "          Run: fix");
  }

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
