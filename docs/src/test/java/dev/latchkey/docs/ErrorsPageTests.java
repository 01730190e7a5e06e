package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ErrorsPageTests {

  @Test
  void hasThePathAndTheSectionsThatAnalysesName() {
    String links =
        Page.of(
                "autoconfigure/src/main/java/dev/latchkey/autoconfigure/diagnostics/ErrorsPage.java")
            .text();

    assertThat(links).contains(" docs/reference/errors.md\"");
    assertThat(Pattern.compile("\"#(.*)\"").matcher(links).results())
        .isNotEmpty()
        .extracting(match -> match.group(1))
        .isSubsetOf(Page.of("docs/reference/errors.md").anchors());
  }
}
