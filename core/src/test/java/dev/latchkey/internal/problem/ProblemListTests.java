package dev.latchkey.internal.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ProblemListTests {

  @Test
  void saysToKeepWritesPausedBeforeWarningsButAfterCriticalProblems() {
    Problem paused = UnguardedRows.duringRun(UnguardedRows.of("rows of customer.email"));
    Problem critical = ProblemKind.critical("disk-full").of("the disk is full").act("Free it.");
    Problem warning = ProblemKind.warning("disk-slow").of("the disk is slow").act("Replace it.");
    ProblemSource source = () -> List.of(warning, paused, critical);

    assertThat(new ProblemList(List.of(source), UnaryOperator.identity()).current())
        .containsExactly(critical, paused, warning);
  }

  @Test
  void asksForTheBackupAfterTheReplacementAndBeforeTheMoveOfData() {
    Problem active = ProblemKind.critical("compromised-key-active").of("a").waitFor("Soon.");
    Problem backup = ProblemKind.NOT_BACKED_UP.of("b").act("Back up.");
    Problem data = ProblemKind.COMPROMISED_DATA.of("c").act("Move it.");

    assertThat(
            new ProblemList(
                    List.<ProblemSource>of(() -> List.of(data, backup, active)),
                    UnaryOperator.identity())
                .current())
        .containsExactly(active, backup, data);
    assertThat(
            new ProblemList(
                    List.<ProblemSource>of(() -> List.of(active, data)), UnaryOperator.identity())
                .current())
        .containsExactly(data, active);
  }
}
