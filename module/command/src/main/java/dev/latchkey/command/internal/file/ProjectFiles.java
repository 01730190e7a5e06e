package dev.latchkey.command.internal.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.property.internal.TextFiles;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * All files of a project, by their paths in it.
 *
 * @param leftOut the files and directories that are not read on purpose
 * @param binaries the files that are neither a text nor a key store
 * @param skipped why a file that can hold secrets cannot be read
 */
public record ProjectFiles(
    SortedMap<String, Path> texts,
    SortedMap<String, Path> keyStores,
    SortedSet<String> leftOut,
    SortedSet<String> binaries,
    SortedMap<String, String> skipped) {

  /** How many bytes at the beginning of a file show whether it is a text. */
  private static final int HEAD = 8192;

  /** Eight characters of ASCII in UTF-16 or UTF-32, with which a line begins or ends. */
  private static final Pattern WIDE_LINE =
      Pattern.compile("\\n\\x00{1,3}(?:[ -~]\\x00{1,3}){8}|(?:[ -~]\\x00{1,3}){8}[\\r\\n]\\x00");

  private static final String WITH_NUL =
      "not UTF-8, since it has NUL bytes (convert it, as with `iconv -f UTF-16LE -t UTF-8`)";

  /**
   * How JKS and JCEKS begin, and PKCS #12 and private keys in DER: with a sequence whose first
   * element is its version. That of a certificate is another sequence.
   */
  private static final Pattern KEY_STORES =
      Pattern.compile(
          "feedfeed|cececece|30(?:[0-7].|80|81..|82....|83......)0201(?:0[01](?:30|02|04)|0330)");

  /** A presentation of Keynote is such an archive, and has the extension of a key. */
  private static final String ZIP = "504b0304";

  /**
   * Lists the files below a directory, but follows no symbolic link: a link within the project
   * leads to a file that is read anyway.
   *
   * @param isExcluded whether to leave out a path, which is relative to the directory
   */
  public static ProjectFiles below(Path directory, Predicate<Path> isExcluded) {
    ProjectFiles files =
        new ProjectFiles(
            new TreeMap<>(), new TreeMap<>(), new TreeSet<>(), new TreeSet<>(), new TreeMap<>());
    try {
      Visitor visitor = new Visitor(directory.toRealPath(), isExcluded, files);
      Files.walkFileTree(visitor.root, visitor);
      visitor.checkLinks();
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
    return files;
  }

  /** Reads the texts with the given names, one at a time. One that cannot be read is skipped. */
  public void read(Predicate<String> names, Consumer<TextFile> reader) {
    texts.forEach(
        (name, path) -> {
          try {
            if (names.test(name)) {
              reader.accept(TextFile.read(path, name));
            }
          } catch (IOException ex) {
            skipped.put(name, "not readable");
          } catch (FileLimit.Exceeded ex) {
            skipped.put(name, ex.reason());
          }
        });
  }

  private void add(Path file, String name, long size) throws IOException {
    byte[] head;
    try (InputStream stream = Files.newInputStream(file)) {
      head = stream.readNBytes(HEAD);
    }
    FileKind kind = FileKind.of(name);
    boolean hasNul = new String(head, TextFile.charset(head, kind)).contains("\0");
    boolean isBinary = kind == FileKind.OTHER && hasNul && !hasWideText(head);
    if (kind == FileKind.KEY_STORE || (isBinary && isKeyStore(name, head))) {
      keyStores.put(name, file);
    } else if (isBinary) {
      binaries.add(name);
    } else if (!FileLimit.of(name).allows(size)) {
      skipped.put(name, FileLimit.of(name).reason());
    } else if (hasNul) {
      skipped.put(name, WITH_NUL);
      if (kind == FileKind.PROPERTIES) {
        texts.put(name, file); // an import can name its encoding
      }
    } else {
      texts.put(name, file);
    }
  }

  /** A text may begin with other letters than ASCII, or have lines that PowerShell appended. */
  private static boolean hasWideText(byte[] head) {
    return TextFiles.looksWide(head) || WIDE_LINE.matcher(new String(head, ISO_8859_1)).find();
  }

  private static boolean isKeyStore(String name, byte[] head) {
    String start = HexFormat.of().formatHex(head, 0, Math.min(16, head.length));
    return KEY_STORES.matcher(start).lookingAt()
        || (name.endsWith(".key") && !start.startsWith(ZIP))
        || FileKind.lastPart(name).equals("keystore");
  }

  private static final class Visitor extends SimpleFileVisitor<Path> {

    private final Path root;
    private final Predicate<Path> isExcluded;
    private final ProjectFiles files;
    private final List<Path> links = new ArrayList<>();

    private Visitor(Path root, Predicate<Path> isExcluded, ProjectFiles files) {
      this.root = root;
      this.isExcluded = isExcluded;
      this.files = files;
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
      return !directory.equals(root) && leavesOut(directory, true)
          ? FileVisitResult.SKIP_SUBTREE
          : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (leavesOut(file, false)) {
        return FileVisitResult.CONTINUE;
      }
      if (attributes.isSymbolicLink()) {
        links.add(file);
      } else if (!attributes.isRegularFile()) {
        files.skipped().put(name(file), "not a regular file");
      } else {
        try {
          files.add(file, name(file), attributes.size());
        } catch (IOException ex) {
          return visitFileFailed(file, ex);
        }
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException ex) {
      if (!leavesOut(file, Files.isDirectory(file))) {
        files.skipped().put(name(file), "not readable");
      }
      return FileVisitResult.CONTINUE;
    }

    private boolean leavesOut(Path path, boolean isDirectory) {
      boolean isLeftOut =
          isExcluded.test(root.relativize(path))
              || (isDirectory && Directories.isGenerated(path, name(path)));
      if (isLeftOut) {
        files.leftOut().add(name(path));
      }
      return isLeftOut;
    }

    private void checkLinks() throws IOException {
      for (Path link : links) {
        if (!Files.exists(link) || !link.toRealPath().startsWith(root)) {
          files.skipped().put(name(link), "a symbolic link that leaves the project");
        } else if (Files.isRegularFile(link) && !isReadAs(link, name(link.toRealPath()))) {
          visitFile(link, Files.readAttributes(link, BasicFileAttributes.class));
        }
      }
    }

    /** The target of a link can be in a directory that is left out, or have another extension. */
    private boolean isReadAs(Path link, String target) {
      Map<String, Path> read =
          files.texts().containsKey(target) ? files.texts() : files.keyStores();
      return read.containsKey(target) && FileKind.of(target) == FileKind.of(name(link));
    }

    private String name(Path path) {
      return root.relativize(path).toString().replace(File.separatorChar, '/');
    }
  }
}
