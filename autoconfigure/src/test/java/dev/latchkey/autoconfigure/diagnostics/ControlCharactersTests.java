package dev.latchkey.autoconfigure.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.latchkey.LatchkeyException;
import dev.latchkey.secret.SecretValue;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.boot.diagnostics.FailureAnalysis;

class ControlCharactersTests {

  @Test
  void showsTheControlCharactersOfAFieldAsCodePoints() {
    SecretValue value = SecretValue.keyValue("secret/db", Map.of("a\033[2J\nAction:", "x"), 1);

    FailureAnalysis analysis =
        new LatchkeyFailureAnalyzer(null).analyze(catchThrowable(() -> value.get("password")));

    assertThat(analysis.getDescription()).endsWith("(found a<U+001B>[2J<U+000A>Action:)");
  }

  @Test
  void showsThoseOfAnyOtherTextAsCodePoints() {
    FailureAnalysis analysis =
        new LatchkeyFailureAnalyzer(null).analyze(new LatchkeyException("a\033", "b\007"));

    assertThat(analysis.getDescription()).isEqualTo("a<U+001B>");
    assertThat(analysis.getAction()).startsWith("b<U+0007>");
  }
}
