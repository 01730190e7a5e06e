package dev.latchkey.secret.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.secret.SecretReference;
import dev.latchkey.secret.SecretValue;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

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

  @Test
  void warnsOfTheFieldsOfAJsonTextButNotOfItsOwnLineBreak() {
    String json = "{\"user\": \"shop\", \"db\": {\"password\": \"x\\n\"}}\n";

    lineBreaks.examine(SecretReference.parsePath("aws@a"), SecretValue.ofText("a", json, null));

    assertThat(warnings).singleElement().asString().startsWith("Secret aws@a#db.password ends");
  }
}
