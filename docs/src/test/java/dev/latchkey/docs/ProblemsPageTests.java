package dev.latchkey.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Generates the list of all kinds of problems. Alerts depend on their names and severities. */
class ProblemsPageTests {

  private static final Path PAGE = Page.DOCS.resolve("reference/problems.md");
  private static final Pattern DECLARATION =
      Pattern.compile("ProblemKind(?:\\.| \\w+ =\\s+)(critical|warning|info)\\(\\s*\"([^\"]+)\"");

  /** A line does not break within a link or within code. */
  private static final Pattern WORD = Pattern.compile("(?:\\[[^]]*]|`[^`]*`|\\S)+");

  @Test
  void committedPageHasEachKindWithTheSeverityOfTheCode() throws IOException {
    Map<String, String> severities = severities();
    Map<String, String> descriptions = descriptions();
    assertThat(descriptions.keySet())
        .as("the kinds in problem-kinds.txt")
        .containsExactlyInAnyOrderElementsOf(severities.keySet());

    String committed = Files.readString(PAGE);
    StringBuilder page =
        new StringBuilder(committed.substring(0, committed.indexOf("-->")) + "-->\n");
    for (String heading : List.of("Critical", "Warning", "Info")) {
      page.append("\n## %s\n".formatted(heading));
      severities.forEach(
          (kind, severity) -> {
            if (heading.equalsIgnoreCase(severity)) {
              page.append("\n### %s\n\n%s\n".formatted(kind, wrapped(descriptions.get(kind))));
            }
          });
    }
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(PAGE, page);
    }

    assertThat(PAGE)
        .as("To regenerate the page, run this test with -Ddocs.write=true")
        .hasContent(page.toString());
  }

  private static Map<String, String> severities() throws IOException {
    Map<String, String> severities = new TreeMap<>();
    for (Path file : Voice.files(Page.ROOT)) {
      if (file.toUri().getPath().contains("/src/main/java/")) {
        DECLARATION
            .matcher(Files.readString(file))
            .results()
            .forEach(
                found ->
                    assertThat(severities.computeIfAbsent(found.group(2), kind -> found.group(1)))
                        .as("the severity of %s in %s", found.group(2), file)
                        .isEqualTo(found.group(1)));
      }
    }
    return severities;
  }

  private static Map<String, String> descriptions() throws IOException {
    return Files.readAllLines(
            Page.DOCS.resolve("src/test/resources/dev/latchkey/docs/problem-kinds.txt"))
        .stream()
        .map(line -> line.split(" \\| ", 2))
        .collect(Collectors.toMap(cells -> cells[0], cells -> cells[1]));
  }

  private static String wrapped(String text) {
    StringBuilder lines = new StringBuilder();
    for (Matcher word = WORD.matcher(text); word.find(); ) {
      boolean fits = lines.length() - lines.lastIndexOf("\n") + word.group().length() <= 120;
      lines.append(fits ? " " : "\n").append(word.group());
    }
    return lines.toString().strip();
  }
}
