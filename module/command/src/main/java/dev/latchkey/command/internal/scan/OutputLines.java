package dev.latchkey.command.internal.scan;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

/** Divides the output of Git into lines of bounded length, with one character for each byte. */
final class OutputLines {

  static final int MAX_LENGTH = 1 << 16;

  /** Holds the longest of the {@link Traces}, in any encoding. */
  private static final int OVERLAP = 256;

  private OutputLines() {}

  /**
   * Passes on each line that is not empty. A long line arrives in overlapping parts. A further part
   * begins with a zero, which the search ignores, so that it never looks like a header.
   */
  static void read(InputStream output, Consumer<String> lines) throws IOException {
    StringBuilder line = new StringBuilder();
    byte[] buffer = new byte[8192];
    for (int count = output.read(buffer); count >= 0; count = output.read(buffer)) {
      for (int i = 0; i < count; i++) {
        char next = (char) (buffer[i] & 0xFF);
        if (next == '\n' || next == '\r') {
          end(line, lines);
        } else if (line.append(next).length() == MAX_LENGTH) {
          lines.accept(line.toString());
          line.replace(0, MAX_LENGTH - OVERLAP, "\0");
        }
      }
    }
    end(line, lines);
  }

  private static void end(StringBuilder line, Consumer<String> lines) {
    if (!line.isEmpty()) {
      lines.accept(line.toString());
      line.setLength(0);
    }
  }
}
