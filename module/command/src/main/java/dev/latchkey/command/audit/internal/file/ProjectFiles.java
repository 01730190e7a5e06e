package dev.latchkey.command.audit.internal.file;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The files of a project that can hold settings.
 *
 * @param skipped why a file was not read, by name
 */
public record ProjectFiles(List<TextFile> files, Map<String, String> skipped) {

  private static final long MAX_SIZE = 5L << 20;

  private static final Set<String> IGNORED =
      Set.of("target", "build", "out", "bin", "node_modules", "venv", "__pycache__");

  /**
   * Reads all files below a directory, but follows no symbolic link: a link within the project
   * leads to a file that is read anyway.
   *
   * @param includeTests whether to read {@code src/test} too
   */
  public static ProjectFiles below(Path directory, boolean includeTests) {
    List<TextFile> files = new ArrayList<>();
    Map<String, String> skipped = new LinkedHashMap<>();
    try {
      Path root = directory.toRealPath();
      Files.walkFileTree(root, new Visitor(root, includeTests, files, skipped));
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
    files.sort(Comparator.comparing(TextFile::name));
    return new ProjectFiles(files, skipped);
  }

  private static final class Visitor extends SimpleFileVisitor<Path> {

    private final Path root;
    private final boolean includeTests;
    private final List<TextFile> files;
    private final Map<String, String> skipped;

    private Visitor(
        Path root, boolean includeTests, List<TextFile> files, Map<String, String> skipped) {
      this.root = root;
      this.includeTests = includeTests;
      this.files = files;
      this.skipped = skipped;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      String name = String.valueOf(directory.getFileName());
      boolean isIgnored =
          IGNORED.contains(name)
              || name.startsWith(".") && !name.equals(".github")
              || !includeTests && directory.endsWith("src/test");
      return isIgnored && !directory.equals(root)
          ? FileVisitResult.SKIP_SUBTREE
          : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      String name = root.relativize(file).toString().replace('\\', '/');
      if (attributes.isSymbolicLink()) {
        if (!Files.exists(file) || !file.toRealPath().startsWith(root)) {
          skipped.put(name, "a symbolic link that leaves the project");
        }
      } else if (attributes.isRegularFile() && TextFile.isSupported(name)) {
        if (attributes.size() > MAX_SIZE) {
          skipped.put(name, "larger than %s MB".formatted(MAX_SIZE >> 20));
        } else {
          try {
            files.add(TextFile.read(file, name));
          } catch (IOException ex) {
            return visitFileFailed(file, ex);
          }
        }
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException ex) {
      skipped.put(root.relativize(file).toString(), "not readable");
      return FileVisitResult.CONTINUE;
    }
  }
}
