package dev.latchkey.architecture;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The production code that users depend on: neither test support, nor samples or benchmarks. */
record SourceFiles(List<SourceFile> files) {

  private static final Pattern PRODUCTION =
      Pattern.compile(
          "(?!module/test(?:-support)?/|samples/|benchmarks/)(.*)/src/main/java/.*\\.java");

  record SourceFile(String module, String name, int lines) {}

  static SourceFiles below(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      return new SourceFiles(
          files
              .filter(
                  file ->
                      PRODUCTION
                          .matcher(root.relativize(file).toString().replace('\\', '/'))
                          .matches())
              .map(file -> read(root, file))
              .sorted(Comparator.comparing(SourceFile::lines))
              .toList());
    }
  }

  private static SourceFile read(Path root, Path file) {
    String path = root.relativize(file).toString().replace('\\', '/');
    try {
      return new SourceFile(
          path.substring(0, path.indexOf("/src/main/")),
          String.valueOf(file.getFileName()),
          Files.readAllLines(file).size());
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  @Override
  public String toString() {
    SourceFile longest = files.get(files.size() - 1);
    StringBuilder report =
        new StringBuilder(
            "%d files, %d lines; lines per file: median %d, p90 %d, max %d (%s)%n"
                .formatted(
                    files.size(),
                    files.stream().mapToInt(SourceFile::lines).sum(),
                    files.get(files.size() / 2).lines(),
                    files.get(files.size() * 9 / 10).lines(),
                    longest.lines(),
                    longest.name()));
    Map<String, Integer> modules =
        files.stream()
            .collect(
                Collectors.groupingBy(
                    SourceFile::module, TreeMap::new, Collectors.summingInt(SourceFile::lines)));
    modules.forEach((module, lines) -> report.append("%6d %s%n".formatted(lines, module)));
    return report.toString();
  }
}
