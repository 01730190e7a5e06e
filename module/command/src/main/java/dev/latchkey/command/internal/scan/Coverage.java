package dev.latchkey.command.internal.scan;

import dev.latchkey.command.internal.file.FileKind;
import dev.latchkey.internal.Printable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files that a scan has read, and the files that it has left out.
 *
 * @param read how many files of each kind were read
 * @param leftOut the directories of tools, tests, and what the user has excluded
 * @param binaries how many files are neither a text nor a key store
 * @param skipped why a file that can hold secrets could not be read, by its name
 * @param invalid the files that were read line by line, because their syntax is not valid
 */
public record Coverage(
    Map<FileKind, Integer> read,
    Collection<String> leftOut,
    int binaries,
    Map<String, String> skipped,
    Set<String> invalid) {

  private static final int MAX_NAMES = 10;

  /** Lines for people. */
  public String describe() {
    int files = read.values().stream().mapToInt(Integer::intValue).sum();
    String kinds =
        read.entrySet().stream()
            .map(each -> each.getValue() + " " + label(each.getKey()))
            .collect(Collectors.joining(", "));
    List<String> unread = new ArrayList<>(leftOut.stream().limit(MAX_NAMES).toList());
    if (leftOut.size() > MAX_NAMES) {
      unread.add(count(leftOut.size() - MAX_NAMES, "more path"));
    }
    if (binaries > 0) {
      unread.add(count(binaries, "binary file"));
    }
    if (!skipped.isEmpty()) {
      unread.add(count(skipped.size(), "skipped file") + " (see the notes)");
    }
    return "Read %s%s.%n%s.%n"
        .formatted(
            count(files, "file"),
            files == 0 ? "" : ": " + kinds,
            unread.isEmpty()
                ? "No file was left out"
                : "Not read: " + Printable.inJavaNotation(String.join(", ", unread)));
  }

  private static String label(FileKind kind) {
    return kind.label() + (kind == FileKind.OTHER ? " (for private keys and tokens only)" : "");
  }

  public static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }
}
