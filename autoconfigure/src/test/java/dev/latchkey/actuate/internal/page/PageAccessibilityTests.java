package dev.latchkey.actuate.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import java.awt.Color;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The page can be read with weak eyes, with a screen reader, and without a mouse. */
class PageAccessibilityTests {

  /** The least contrast between text and background in the WCAG, level AA. */
  private static final double READABLE = 4.5;

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void hasEnoughContrastInLightAndInDarkColors(int scheme) {
    String style = PageStyle.CSS.split(":root \\{")[scheme + 1].split("}")[0];
    Map<String, Double> light = new HashMap<>();
    Pattern.compile("--(\\w+): (#\\w+)")
        .matcher(style)
        .results()
        .forEach(color -> light.put(color.group(1), luminance(color.group(2))));

    assertThat(List.of("text", "soft", "good", "bad", "wait", "warn"))
        .allSatisfy(
            text -> {
              assertThat(contrast(light.get(text), light.get("page"))).isGreaterThan(READABLE);
              assertThat(contrast(light.get(text), light.get("box"))).isGreaterThan(READABLE);
            });
  }

  private static double contrast(double one, double other) {
    return (Math.max(one, other) + 0.05) / (Math.min(one, other) + 0.05);
  }

  private static double luminance(String color) {
    Color decoded = Color.decode(color.length() == 4 ? color.replaceAll("(\\w)", "$1$1") : color);
    double[] linear =
        DoubleStream.of(decoded.getRed(), decoded.getGreen(), decoded.getBlue())
            .map(value -> value / 255)
            .map(value -> value <= 0.04045 ? value / 12.92 : Math.pow((value + 0.055) / 1.055, 2.4))
            .toArray();
    return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2];
  }

  @Test
  void hasHeadingsInOrderAndHidesDrawingsFromScreenReaders() {
    String page = RotationPageTests.page(RotationPageTests.example());

    List<Integer> levels =
        Pattern.compile("<h(\\d)>")
            .matcher(page)
            .results()
            .map(heading -> Integer.valueOf(heading.group(1)))
            .toList();
    assertThat(levels).startsWith(1, 2).containsOnlyOnce(1);
    for (int i = 1; i < levels.size(); i++) {
      assertThat(levels.get(i)).isLessThanOrEqualTo(levels.get(i - 1) + 1);
    }
    assertThat(page).contains("<html lang=\"en\">", "<main>");
    assertThat(Pattern.compile("<svg[^>]*>").matcher(page).results())
        .isNotEmpty()
        .allMatch(drawing -> drawing.group().contains("aria-hidden=\"true\""));
  }

  @Test
  void opensAndClosesWithTheKeyboard() {
    String page = RotationPageTests.page(RotationPageTests.example());

    assertThat(page.split("<details")).hasSameSizeAs(page.split("<summary>")).hasSizeGreaterThan(1);
    assertThat(page).doesNotContain("tabindex", "onclick", "outline: none");
  }
}
