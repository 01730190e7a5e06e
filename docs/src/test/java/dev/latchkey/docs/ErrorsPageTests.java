package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.io.UrlResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

class ErrorsPageTests {

  private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+Analyzer)` \\|");

  @Test
  void listsEveryFailureAnalyzer() throws IOException {
    List<String> registered = new ArrayList<>();
    for (URL url :
        Collections.list(getClass().getClassLoader().getResources("META-INF/spring.factories"))) {
      Properties factories = PropertiesLoaderUtils.loadProperties(new UrlResource(url));
      Stream.of(factories.getProperty(FailureAnalyzer.class.getName(), "").split(","))
          .filter(name -> name.startsWith("dev.latchkey."))
          .map(name -> name.replaceAll(".*\\.", ""))
          .forEach(registered::add);
    }

    assertThat(ROW.matcher(Page.of("docs/reference/errors.md").text()).results())
        .extracting(match -> match.group(1))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(registered);
  }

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
