package dev.latchkey.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.latchkey.secret.SecretValue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonObjectsTests {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"a":"canary",}      | is not valid JSON (trailing comma at line 1, column 15)
          {"a":["canary", ]}   | is not valid JSON (trailing comma at line 1, column 17)
          {"a":"canary         | is not valid JSON (unexpected end at line 1, column 13)
          {"a":"canary" "b":1} | is not valid JSON (unexpected character at line 1, column 15)
          {"a":"canary"} x     | is not valid JSON (text after its end at line 1, column 15)
          canary               | is not a JSON object
          """)
  void namesCauseAndPositionWithoutTheText(String text, String why) {
    assertThatThrownBy(() -> SecretValue.ofText("dir@db", text, null).get("a"))
        .hasMessage("dir@db %s, so it has no field 'a'", why);
  }

  @Test
  void namesTheLimitOfNesting() {
    assertThat(JsonObjects.whyNone("{\"a\":".repeat(600) + "1" + "}".repeat(600)))
        .startsWith("exceeds a limit for JSON (more than 500 levels of nesting at line 1, column ");
  }

  @Test
  void ignoresAByteOrderMark() {
    assertThat(SecretValue.ofText("aws@db", "\uFEFF{\"a\":\"b\"}", null).get("a")).isEqualTo("b");
    assertThat(SecretValue.ofText("aws@db", "\uFEFFb", null).get("")).isEqualTo("b");
  }

  @Test
  void namesANestedFieldAsAnImportDoes() {
    SecretValue value =
        SecretValue.ofText(
            "aws@db", "{\"db\":{\"user\":\"u\",\"a.b\":[{\"c\":1}],\"x\":2},\"db.x\":3}", null);

    assertThat(value.texts())
        .hasSize(3)
        .allSatisfy((name, text) -> assertThat(value.get(name)).isEqualTo(text));
    assertThat(value.has("db.user")).isTrue();
    assertThat(value.has("db.use")).isFalse();
    assertThatThrownBy(() -> value.get("db.a.b")).hasMessageEndingWith("is a list, not a text");
  }
}
