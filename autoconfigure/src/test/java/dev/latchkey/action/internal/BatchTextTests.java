package dev.latchkey.action.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.action.internal.Batch.Left;
import dev.latchkey.action.internal.Batch.Result;
import dev.latchkey.internal.problem.Text;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BatchTextTests {

  @ParameterizedTest
  @ValueSource(strings = {"Rows need", "See ch. 9; Keyset a: key 1, or"})
  void saysARiskAndAReasonOnceWhateverTheirWords(String words) {
    Text first = Text.of("%s %s", words, Text.detail("#1", "it"));
    Text second = Text.of("%s %s", words, Text.detail("#2", "it"));

    assertThat(
            BatchText.risks(
                List.of(
                    new Result("a", "1", "", "", List.of(first)),
                    new Result("b", "2", "", "", List.of(second)))))
        .isEqualTo("Risk: a, b: %s it", words);
    assertThat(
            BatchText.left(
                    List.of(
                        new Left("a", "1", first.toString(), "", first),
                        new Left("b", "2", second.toString(), "", second)),
                    null)
                .lines())
        .containsExactly(
            "Left: keyset a, key 1: %s it".formatted(words), "Left: likewise, keys of b.");
  }

  @Test
  void keepsTheTimeOfARiskUnlessSeveralKeysetsHaveDifferentTimes() {
    assertThat(BatchText.risks(List.of(replaced("a", 1, 5), replaced("a", 2, 6))))
        .isEqualTo(
            "Risk: a: The key ended 1970-01-01T00:00:05Z. The key ended 1970-01-01T00:00:06Z");
    assertThat(BatchText.risks(List.of(replaced("a", 1, 5), replaced("b", 2, 5))))
        .isEqualTo("Risk: a, b: The key ended 1970-01-01T00:00:05Z");
    assertThat(BatchText.risks(List.of(replaced("a", 1, 5), replaced("b", 2, 6))))
        .isEqualTo("Risk: a, b: The key ended recently");
  }

  private static Result replaced(String keyset, int key, int second) {
    Text time = new Text(List.of(new Text.Recent(Instant.ofEpochSecond(second))));
    return new Result(keyset, null, "", "", List.of(Text.of("%s ended %s", Text.key(key), time)));
  }
}
