package dev.latchkey.property.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.latchkey.LatchkeyException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextFilesTests {

  private static final String SOURCE = "The PIN file";

  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
  void readsTheSameTextInEachEncoding(Charset charset, boolean hasMark) throws IOException {
    for (String text : List.of("", "1", "12", "hvs.token\r\n", " pässword \n", "密码 € \uFFFD")) {
      assertThat(TextFiles.read(saved(text, charset, hasMark), SOURCE)).isEqualTo(text);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ab, UTF-16LE, false, NUL bytes, UTF-16LE",
    "canary-ä, UTF-16LE, false, NUL bytes, UTF-16LE",
    "canary, UTF-16BE, false, NUL bytes, UTF-16LE",
    "canary, UTF-32LE, true, NUL bytes, UTF-16LE",
    "canary, UTF-32BE, true, NUL bytes, UTF-16LE",
    "canary, UTF-32LE, false, NUL bytes, UTF-16LE",
    "canary-€, windows-1252, false, invalid bytes, WINDOWS-1252",
    "canary-密码, GBK, false, invalid bytes, WINDOWS-1252"
  })
  void refusesOtherTextWithItsCauseAndTheConversion(
      String text, Charset charset, boolean hasMark, String cause, String from) {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> TextFiles.read(saved(text, charset, hasMark), SOURCE))
        .withMessageStartingWith("The PIN file is not UTF-8 text: it has " + cause)
        .withMessageNotContaining("canary")
        .withNoCause()
        .satisfies(ex -> assertThat(ex.action()).contains("iconv -f " + from + " -t UTF-8"));
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> TextFiles.readEntries(saved(text, charset, hasMark), SOURCE))
        .withMessageContaining(cause);
  }

  @Test
  void acceptsNulOnlyBetweenEntries() throws IOException {
    String entries = "A=\0B=1\0";

    assertThat(TextFiles.readEntries(saved(entries, UTF_8, false), SOURCE)).isEqualTo(entries);
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> TextFiles.read(saved(entries, UTF_8, false), SOURCE));
  }

  @Test
  void refusesAFileThatIsTooLarge() {
    assertThatExceptionOfType(LatchkeyException.class)
        .isThrownBy(() -> TextFiles.read(saved("a".repeat((1 << 20) + 1), UTF_8, false), SOURCE))
        .withMessage("The PIN file is larger than 1 MiB");
  }

  private static InputStream saved(String text, Charset charset, boolean hasMark) {
    return new ByteArrayInputStream((hasMark ? "\uFEFF" + text : text).getBytes(charset));
  }
}
