package dev.latchkey.sealed.internal;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mock.env.MockEnvironment;

class MasterKeysTests {

  private final MasterKey first = MasterKey.generate();

  private final MasterKey second = MasterKey.generate();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s,%s",
        "%s%s",
        "%s, %s,\n",
        "%s\r\n%s\r\n",
        "\"%s,%s\" \r\n",
        "'%s' '%s'",
        "%S\t%S",
        "\uFEFF%s\n\uFEFF%s\u00A0",
        "# new\n%s\n\n%s # old"
      })
  void readsAFileAsPeopleAndPlatformsWriteIt(String form, @TempDir Path directory)
      throws IOException {
    MockEnvironment environment =
        new MockEnvironment().withProperty(SealedSettings.KEY_FILE, "key ");
    assertThat(SealedSettings.hasKeys(environment, directory)).isFalse();
    for (Charset encoding : List.of(UTF_8, UTF_16)) {
      Files.writeString(
          directory.resolve("key"), form.formatted(first.text(), second.text()), encoding);

      assertThat(SealedSettings.keys(environment, directory).ids())
          .containsExactly(first.id(), second.id());
    }
  }

  @Test
  void refusesEveryTypoInAnyKeyAndQuotesNoSecret() {
    String text = second.text();
    for (int i = 0; i < text.length(); i++) {
      for (String typo : List.of("", " ", text.charAt(i) == '0' ? "1" : "0")) {
        String keys = first.text() + "," + text.substring(0, i) + typo + text.substring(i + 1);

        assertThatThrownBy(() -> MasterKeys.parse(keys, "the file"))
            .hasMessageStartingWith("Entry 2 in the file")
            .satisfies(ex -> assertThat(ex.toString()).doesNotContainPattern("[0-9a-f]{9}"));
      }
    }
  }

  @Test
  void printsOnlyIds() {
    assertThat(first + " " + MasterKeys.of(second))
        .contains(first.id(), second.id())
        .doesNotContainPattern("[0-9a-f]{9}");
  }
}
