package dev.latchkey.proof.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A page of the manual. */
record Page(String name, String text) {

  private static final Path DOCS = Path.of("../../docs");

  private static final Pattern FENCE = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```$");

  /** Reads a file, relative to the directory of the manual. */
  static Page of(String path) {
    Path file = DOCS.resolve(path);
    try {
      return new Page(path.replace(".md", ""), Files.readString(file));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** The pages in one directory of the manual. */
  static Stream<Page> in(String part) {
    try (Stream<Path> files = Files.list(DOCS.resolve(part))) {
      return files.sorted().map(file -> of(part + "/" + file.getFileName())).toList().stream();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  /** The text from a subheading to the next one. */
  Page section(String heading) {
    return Stream.of(text.split("(?m)^(?=##+ )", -1))
        .filter(section -> section.replaceFirst("^#+ ", "").startsWith(heading + "\n"))
        .map(section -> new Page(name + "#" + heading, section))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException(name + " has no section " + heading));
  }

  List<Block> blocks() {
    return FENCE.matcher(text).results().map(it -> new Block(it.group(1), it.group(2))).toList();
  }

  /** The text before the first subheading, and before each further one. */
  Stream<Page> sections() {
    return Stream.of(text.split("(?m)^(?=## )", -1)).map(section -> new Page(name, section));
  }

  /** The first block in a language, or an empty text. */
  String first(String language) {
    return blocks().stream()
        .filter(block -> block.language().equals(language))
        .map(Block::text)
        .findFirst()
        .orElse("");
  }

  @Override
  public String toString() {
    return name;
  }

  /** Fenced code or output. */
  record Block(String language, String text) {}
}
