package dev.latchkey.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The output in a page or in a recorded transcript. {@code -Ddocs.write=true} writes it. */
public final class DocumentedOutput {

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```text\n(.*?)^```$");

  private DocumentedOutput() {}

  /** Compares the blocks of a page, or with {@code page.md#Heading} those of one section. */
  public static void assertIn(String page, String... outputs) throws IOException {
    String[] parts = page.split("#", 2);
    Path file = Path.of("../../docs", parts[0]);
    String whole = Files.readString(file);
    String text = parts.length == 1 ? whole : section(whole, parts[1]);
    assertThat(BLOCK.matcher(text).results()).hasSameSizeAs(outputs);
    Iterator<String> next =
        Stream.of(outputs)
            .map(DocumentedOutput::forReaders)
            .map(
                each -> each.replace("    latchkey ", "    ./latchkeyw ")) // as the guides start it
            .iterator();
    String expected =
        BLOCK
            .matcher(text)
            .replaceAll(each -> Matcher.quoteReplacement("```text\n" + next.next() + "```"));
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(file, whole.replace(text, expected));
    } else {
      assertThat(text).isEqualTo(expected);
    }
  }

  /** Compares an output that no page shows with its file in {@code transcripts}. */
  public static void assertRecorded(String name, String output) throws IOException {
    Path file = Path.of("src/test/resources/transcripts", name + ".txt");
    if (Boolean.getBoolean("docs.write")) {
      Files.writeString(file, forReaders(output));
    } else {
      assertThat(forReaders(output)).isEqualTo(Files.readString(file));
    }
  }

  /** A reader is in the directory of the project. */
  private static String forReaders(String output) {
    return output.replaceAll(" --project (?:(?:/|[A-Z]:)[^\\s`]+|'/[^']+'|\"[A-Z]:[^\"]+\")", "");
  }

  private static String section(String page, String heading) {
    Matcher section =
        Pattern.compile("(?ms)^## " + Pattern.quote(heading) + "$.*?(?=^## |\\z)").matcher(page);
    assertThat(section.find()).as("section %s", heading).isTrue();
    return section.group();
  }
}
