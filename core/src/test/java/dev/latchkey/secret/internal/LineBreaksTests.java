package dev.latchkey.secret.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LineBreaksTests {

  private final List<String> warnings = new ArrayList<>();
  private final LineBreaks lineBreaks = new LineBreaks(warnings::add);

  @Test
  void warnsOfAWholeText() {
    lineBreaks.examine(SecretReference.parse("aws@a#"), SecretValue.ofText("a", "x\n", null));
    lineBreaks.examine(SecretReference.parsePath("ssm@b"), SecretValue.ofText("b", "x\r\n", null));

    assertThat(warnings)
        .satisfiesExactly(
            first -> assertThat(first).startsWith("Secret aws@a# ends with a line break"),
            second -> assertThat(second).startsWith("Secret ssm@b# ends with a line break"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"canary ", "canary\t", "canary\u00a0"})
  void warnsOfAFinalSpace(String text) {
    lineBreaks.examine(SecretReference.parse("dir@a#"), SecretValue.ofText("a", text, null));

    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("Secret dir@a# ends with a space, which is part of its value. Remove the space")
        .doesNotContain("canary");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "two words", "first\nsecond\n", "first\nsecond "})
  void isSilentAboutInnerSpacesAndSeveralLines(String text) {
    lineBreaks.examine(SecretReference.parse("dir@a#"), SecretValue.ofText("a", text, null));

    assertThat(warnings).isEmpty();
  }

  @Test
  void warnsOfTheFieldsOfAJsonTextButNotOfItsOwnLineBreak() {
    String json = "{\"user\": \"shop\", \"db\": {\"password\": \"x\\n\"}}\n";

    lineBreaks.examine(SecretReference.parsePath("aws@a"), SecretValue.ofText("a", json, null));

    assertThat(warnings).singleElement().asString().startsWith("Secret aws@a#db.password ends");
  }
}
