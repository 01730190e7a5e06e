package dev.latchkey.property.internal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.LatchkeyException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.springframework.util.FileCopyUtils;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads secrets and keys as editors and shells save them: in UTF-8 with or without a byte order
 * mark, or in UTF-16 with one. Other bytes are refused, since they do not say what they mean.
 */
public final class TextFiles {

  private static final int MAX_BYTES = 1 << 20;

  private static final Pattern WIDE =
      Pattern.compile("(?s).{0,4}\\x00{0,3}(?:[\\s -~]\\x00{1,3}){4}");

  private TextFiles() {}

  /**
   * Returns the text of a file, without its byte order mark.
   *
   * @param source its name in messages, for example {@code The token file /etc/token}
   * @throws LatchkeyException if it is too large, is in another encoding, or contains NUL
   */
  public static String read(Path file, String source) throws IOException {
    try (InputStream stream = Files.newInputStream(file)) {
      return read(stream, source);
    }
  }

  /** Reads the text of a stream, and leaves the stream open. */
  public static String read(InputStream stream, String source) throws IOException {
    String text = readEntries(stream, source);
    if (text.contains("\0")) {
      throw notText(source, true);
    }
    return text;
  }

  /** Reads a text in which NUL may separate entries, as in {@code /proc/PID/environ}. */
  public static String readEntries(InputStream stream, String source) throws IOException {
    byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
    try {
      if (bytes.length > MAX_BYTES) {
        throw new LatchkeyException(
            "%s is larger than 1 MiB".formatted(source), "Check that it is the right file.");
      }
      return decode(bytes)
          .filter(text -> text.lastIndexOf(0, 1) < 0) // no entry is that short
          .orElseThrow(() -> notText(source, new String(bytes, ISO_8859_1).contains("\0")));
    } finally {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  /** Returns the text without its byte order mark, or empty if the bytes are not valid. */
  public static Optional<String> decode(byte[] bytes) {
    try {
      return Optional.of(
          FileCopyUtils.copyToString(new UnicodeReader(new ByteArrayInputStream(bytes))));
    } catch (IOException ex) {
      return Optional.empty();
    }
  }

  /**
   * Returns whether content begins like a text in UTF-16 or UTF-32. This only chooses the message
   * where binary content is expected too, and never an encoding.
   */
  public static boolean looksWide(byte[] bytes) {
    return WIDE.matcher(new String(bytes, 0, Math.min(bytes.length, 24), ISO_8859_1)).lookingAt();
  }

  /** Returns the refusal of content in another encoding, with the command that converts it. */
  public static LatchkeyException notText(String source, boolean hasZeros) {
    return new LatchkeyException(
        "%s is not UTF-8 text: it has %s"
            .formatted(
                source,
                hasZeros
                    ? "NUL bytes, like UTF-32, or UTF-16 without a byte order mark"
                    : "invalid bytes, like an 8-bit encoding"),
        "Write it as UTF-8. To convert it, run `iconv -f %s -t UTF-8 OLD > NEW`, with its real encoding after -f, such as %s. Binary content is not supported."
            .formatted(
                hasZeros ? "UTF-16LE" : "WINDOWS-1252", hasZeros ? "UTF-16BE or UTF-32" : "GBK"));
  }
}
