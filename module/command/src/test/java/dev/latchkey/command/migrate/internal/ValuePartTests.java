package dev.latchkey.command.migrate.internal;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The secret of each value is between angle brackets. */
class ValuePartTests {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<a{b>",
        "amqp://u:<a}b>@${HOST:h}",
        "${A:${B:<a{b}c:d>}}",
        "${vault@secret/shop#user}:<ab>"
      })
  void canBeAReferenceWhenThePlaceholdersStay(String value) {
    assertThat(part(value).canBeAReference()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "${${A:<ab>}.x}",
        "${URL:amqp://u:<a{b>@h}",
        "${URL:amqp://u:<a}b>@h}",
        "x\\<ab>",
        "<a${b}>",
        "<a#{b}>"
      })
  void cannotBeAReferenceWhenSpringWouldReadTheValueDifferently(String value) {
    assertThat(part(value).canBeAReference()).isFalse();
  }

  private static ValuePart part(String marked) {
    return new ValuePart(
        marked.replaceAll("[<>]", ""), marked.indexOf('<'), marked.indexOf('>') - 1);
  }
}
