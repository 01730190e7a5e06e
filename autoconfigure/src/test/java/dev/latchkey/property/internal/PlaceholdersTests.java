package dev.latchkey.property.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.env.internal.RandomTexts;
import dev.latchkey.property.internal.Placeholders.Placeholder;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.util.PropertyPlaceholderHelper;

class PlaceholdersTests {

  private final PropertyPlaceholderHelper spring =
      new PropertyPlaceholderHelper("${", "}", ":", '\\', false);

  @ParameterizedTest
  @ValueSource(
      strings = {"${a}-${b}", "\\${a}${b}", "${a:${b:${c}}}", "${a:\\${b}}", "${a", "${a:{b}}${c}"})
  void listsTheNamesThatSpringAsksFor(String text) {
    List<String> asked = new ArrayList<>();
    new PropertyPlaceholderHelper("${", "}", ":", '\\', true)
        .replacePlaceholders(
            text,
            name -> {
              asked.add(name);
              return null;
            });
    asked.removeIf(name -> name.contains(":")); // Spring first asks for the whole text

    assertThat(Placeholders.namesIn(text)).containsExactlyElementsOf(asked);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "plain",
        "${x}",
        "\\${x}",
        "\\\\${x}",
        "${",
        "${x",
        "x}",
        "$${x}",
        "${a${b}c}",
        "${a${b}",
        "${{}",
        "${}",
        "a:b}c",
        "\\",
        "${x}\\",
        "\\${",
        "${a:${b}}",
        "}${x}{"
      })
  void quotesTextSoThatSpringResolvesItToItself(String text) {
    assertThat(resolve(text)).isEqualTo(text);
  }

  @Test
  void quotesRandomTextSoThatSpringResolvesItToItself() {
    Random random = new Random(20260101);
    for (int i = 0; i < 200_000; i++) {
      String text = RandomTexts.next(random);
      assertThat(resolve(text)).isEqualTo(text);
    }
  }

  @Test
  void quotesLongTextInOnePass() {
    String text = "${".repeat(1 << 20);

    assertThat(Placeholders.quote(text)).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource({
    "${a}, a,",
    "${a:b}, a, b",
    "${a:b:c}, a, b:c",
    "${a:}, a, ''",
    "${a\\:b}, a\\:b,",
    "${a:${b}}, a, ${b}",
    "${a${b:c}d}, a${b:c}d,",
    "${a${b:c}d:e}, a${b:c}d, e",
    "x\\${no}${a}, a,"
  })
  void separatesNameFromFallback(String text, String name, String fallback) {
    assertThat(Placeholders.in(text)).containsExactly(new Placeholder(name, fallback));
  }

  @Test
  void findsNoPlaceholderWhenSpringFindsNone() {
    assertThat(Placeholders.in("$ ${ \\${a} ${{}")).isEmpty();
  }

  private String resolve(String text) {
    return spring.replacePlaceholders(
        "${p}", name -> name.equals("p") ? Placeholders.quote(text) : null);
  }

  @Test
  void refusesATextThatIsTooDeepInsteadOfFindingNoPlaceholders() {
    String deepest = "${a:".repeat(100) + "}".repeat(100);

    assertThat(Placeholders.in(deepest)).hasSize(1);
    assertThatExceptionOfType(TooDeepException.class)
        .isThrownBy(() -> Placeholders.in("${vault@a/b#c} ${a:" + deepest + "}"))
        .withMessage("More than 100 placeholders are nested");
  }
}
