package dev.latchkey.sealed.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.latchkey.LatchkeyException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class SealedFileTests {

  private static final MasterKey KEY = MasterKey.generate();

  private static final MasterKeys KEYS = MasterKeys.of(KEY);

  private static final Map<String, String> FIELDS = Map.of("password", "canary", "user", "shop");

  private static final SealedFile EMPTY = SealedFile.empty(KEY, "prod.sealed");

  private static final SealedFile FILE = EMPTY.with("secret/db", FIELDS);

  @TempDir Path directory;

  @Test
  void holdsWhatAMapHoldsAfterRandomChanges() {
    Random random = new Random(1);
    Map<String, Map<String, String>> expected = new HashMap<>();
    SealedFile file = EMPTY;
    for (int i = 0; i < 60; i++) {
      String path = List.of("s/a", "s/a/b", "s/a-b", "s/a%20b").get(random.nextInt(4));
      Map<String, String> fields = new HashMap<>();
      for (int count = random.nextInt(3); count >= 0; count--) {
        fields.put("f" + text(random, 2), text(random, 70));
      }
      file = file.with(path, fields);
      expected.computeIfAbsent(path, it -> new HashMap<>()).putAll(fields);
    }

    assertThat(file.openAll(KEYS)).isEqualTo(expected);
    assertThat(file.open("s/a", KEYS)).isEqualTo(expected.get("s/a"));
    assertThat(file.text().lines().skip(1).toList()).isSorted();
    assertThat(file.text()).as("nothing for resource filtering").doesNotContain("@", "$", "\\");
    for (String path : expected.keySet()) {
      file = file.without(path, file.fields(path));
    }
    assertThat(file.text()).isEqualTo(EMPTY.text());
  }

  private static String text(Random random, int bound) {
    int[] characters = "a #%+@${}\\\r\n\0\u0080\uFEFFé🔑".codePoints().toArray();
    return random
        .ints(random.nextInt(bound), 0, characters.length)
        .mapToObj(i -> Character.toString(characters[i]))
        .collect(Collectors.joining());
  }

  @Test
  void hidesTheValueAndItsExactLength() {
    assertThat(FILE.text()).doesNotContain("canary");
    assertThat(sizeWith(0)).isEqualTo(sizeWith(31)).isLessThan(sizeWith(32));
  }

  private static int sizeWith(int length) {
    return EMPTY.with("s/a", Map.of("f", "x".repeat(length))).text().length();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "x-UTF-16LE-BOM", "UTF-16"})
  void opensAsEditorsAndGitSaveIt(String encoding) throws IOException {
    String text = FILE.text();
    for (String saved :
        List.of(
            encoding.equals("UTF-8") ? "\uFEFF" + text : text,
            text.strip(),
            text.replace("\n", "\r\n"),
            text.replace("\n", "\r"),
            text.replace("\n", " \t\n\n"),
            text.replace(" ", "\u00A0\t").indent(4),
            "# production\n" + text + "  # the end",
            String.join("\n", line(0), line(2), line(1)))) {
      Path file = Files.writeString(directory.resolve("f"), saved, Charset.forName(encoding));

      assertThat(SealedFile.read(file).open("secret/db", KEYS)).isEqualTo(FIELDS);
    }
  }

  @Test
  void keepsOtherLinesAndTheirEnds() {
    String before = line(0) + "\r\n" + line(1) + "\r\n";
    String after = "\r\n# the owner\r\n" + line(2) + "\r\n";

    SealedFile changed =
        SealedFile.parse(before + after, "f").with("secret/db", Map.of("port", "1"));

    assertThat(changed.text()).startsWith(before + "secret/db#port ").endsWith("\r\n" + after);
  }

  static Stream<Arguments> malformed() {
    String text = FILE.text();
    MasterKey other = MasterKey.generate();
    String foreign = SealedFile.empty(other, "f").with("s/a", Map.of("f", "x")).text();
    return Stream.of(
        arguments("", "has no header"),
        arguments(line(1), "has no header"),
        arguments("password=canary", "has no header"),
        arguments("latchkey-sealed-2 x", "has format 2"),
        arguments("latchkey-sealed-1 canary", "line 1 has a damaged public key"),
        arguments("<<<<<<< HEAD\n" + text, "line 1 is a conflict marker"),
        arguments(text + "=======", "line 4 is a conflict marker"),
        arguments(text + line(0), "line 4 repeats the header"),
        arguments(text + line(1), "line 4 repeats secret/db#password from line 2"),
        arguments(text + "secret/db#token canary", "line 4 is damaged"),
        arguments(text.replace("#user", "#%75ser"), "line 3 is damaged"),
        arguments(text.replace("#user", "#user%"), "line 3 is damaged"),
        arguments(text.substring(0, text.length() - 5), "line 3 is damaged"),
        arguments(
            text + foreign.substring(foreign.indexOf('\n') + 1),
            "line 4 is sealed for master key %s, but the header has key %s"
                .formatted(other.id(), KEY.id())));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("malformed")
  void refusesAMalformedFileWithoutTheKeyAndQuotesNoValue(String text, String finding) {
    assertThatThrownBy(() -> SealedFile.parse(text, "prod.sealed"))
        .isInstanceOf(LatchkeyException.class)
        .hasMessageContainingAll("prod.sealed", finding)
        .satisfies(ex -> assertThat(ex.toString()).doesNotContain("canary"));
  }

  @Test
  void refusesEveryChangedCharacter() {
    for (int i = 0; i < FILE.text().length(); i++) {
      StringBuilder text = new StringBuilder(FILE.text());
      text.setCharAt(i, text.charAt(i) == 'A' ? 'B' : 'A');

      assertThatThrownBy(() -> SealedFile.parse(text.toString(), "f").openAll(KEYS), "at %s", i)
          .isInstanceOf(LatchkeyException.class);
    }
  }

  @Test
  void opensOnlyWithTheNewKeyAfterARekey() {
    MasterKey next = MasterKey.generate();

    SealedFile rekeyed = FILE.rekeyed(KEYS, next);

    assertThat(rekeyed.open("secret/db", MasterKeys.of(KEY, next))).isEqualTo(FIELDS);
    assertThatThrownBy(() -> rekeyed.openAll(KEYS))
        .hasMessageContainingAll("needs master key " + next.id(), "only " + KEY.id());
  }

  @Test
  void refusesWhatItCouldNotReadAgain() throws IOException {
    String largest = "x".repeat(64 << 10);
    Map<String, String> eleven = new HashMap<>();
    IntStream.range(0, 11).forEach(i -> eleven.put("f" + i, largest));
    SealedFile full = EMPTY.with("s/a", eleven);
    Path file = Files.writeString(directory.resolve("f"), full.text());

    assertThat(SealedFile.read(file).open("s/a", KEYS)).isEqualTo(eleven);
    assertThatThrownBy(() -> full.with("s/b", Map.of("f", largest))).hasMessageContaining("1 MiB");
    assertThatThrownBy(() -> EMPTY.with("s/a", Map.of("f", largest + "x")))
        .hasMessageContaining("64 KiB");
    assertThatThrownBy(() -> EMPTY.with("s/a", Map.of("f", "\ud83d")))
        .hasMessageContaining("not Unicode");
    assertThatThrownBy(() -> EMPTY.with("s/a", Map.of("", "x"))).hasMessageContaining("not a name");
    Files.writeString(file, full.text().repeat(2));
    assertThatThrownBy(() -> SealedFile.read(file))
        .hasMessageContainingAll(file.toString(), "1 MiB");
  }

  private static String line(int index) {
    return FILE.text().lines().toList().get(index);
  }
}
