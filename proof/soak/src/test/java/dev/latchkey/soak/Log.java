package dev.latchkey.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A file in {@code target/soak} to which lines are added. */
record Log(Path file) {

  static final Path DIRECTORY = Path.of("target", "soak").toAbsolutePath();

  static Log named(String name) {
    return new Log(DIRECTORY.resolve(name + ".log"));
  }

  synchronized void add(String line) {
    try {
      Files.createDirectories(DIRECTORY);
      Files.writeString(file, line + "\n", UTF_8, CREATE, APPEND);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  synchronized List<String> lines() {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** Its last lines, without the frames of stack traces. */
  String tail() {
    List<String> lines = lines().stream().filter(line -> !line.startsWith("\t")).toList();
    return "%s ends with:%n%s"
        .formatted(
            file, String.join("\n", lines.subList(Math.max(0, lines.size() - 12), lines.size())));
  }
}
