package dev.latchkey.internal.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RepetitionsTests {

  @Test
  void listsACallThatASourceReportsTooOnceWithItsRemedy() {
    String text = "The call hangs.\nSet a timeout.";
    ProblemKind overdue = ProblemKind.warning("call-overdue");

    assertThat(
            Repetitions.removedFrom(
                List.of(
                    overdue.described(text), ProblemKind.warning("store").failureOfStore(text))))
        .containsExactly(overdue.of("The call hangs").act("Set a timeout."));
  }

  @Test
  void omitsAnUnusableKeyOnlyIfItsRowsAskForTheSameKey() {
    Problem rows =
        ProblemKind.critical("rows-undecryptable")
            .of("rows fail")
            .send(Request.enable(1).to("a"))
            .send(Request.reencrypt());
    ProblemKind.Finding unusable = ProblemKind.KEY_UNUSABLE.of("a key is unusable");
    Problem same = unusable.send(Request.enable(1));
    Problem ofOtherKey = unusable.send(Request.enable(2));
    Problem ofOtherKeyset = same.about(Subject.keyset("b"));
    Problem restored = unusable.act("Restart.").send(Request.reencrypt());

    assertThat(Repetitions.removedFrom(List.of(same, ofOtherKey, ofOtherKeyset, restored, rows)))
        .containsExactly(ofOtherKey, ofOtherKeyset, restored, rows);
  }
}
