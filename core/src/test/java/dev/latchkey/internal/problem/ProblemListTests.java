package dev.latchkey.internal.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ProblemListTests {

  @Test
  void saysToKeepWritesPausedBeforeWarningsButAfterCriticalProblems() {
    Problem paused = UnguardedRows.duringRun(UnguardedRows.of("rows of customer.email"));
    Problem critical = ProblemKind.critical("disk-full").of("the disk is full").act("Free it.");
    Problem warning = ProblemKind.warning("disk-slow").of("the disk is slow").act("Replace it.");
    ProblemSource source = () -> List.of(warning, paused, critical);

    assertThat(new ProblemList(List.of(source)).current())
        .containsExactly(critical, paused, warning);
  }
}
