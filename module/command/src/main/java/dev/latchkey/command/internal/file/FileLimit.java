package dev.latchkey.command.internal.file;

import dev.latchkey.LatchkeyException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;

/**
 * Bounds the files that the command reads whole, so that a small heap is enough. It counts the
 * bytes as they arrive, since a pipe or a device has no size.
 */
public enum FileLimit {

  /** Properties, YAML and variables, which take a hundred times their size once they are parsed. */
  CONFIGURATION(1),

  OTHER(5);

  /** How deep the elements of a POM may be nested. */
  public static final int MAX_LEVELS = 100;

  private static final int MAX_SETTINGS = 250_000;

  private static final String SPLIT =
      "Check that it is the right file. If it is, move its bulk data to a file of its own.";

  private final int mebibytes;

  FileLimit(int mebibytes) {
    this.mebibytes = mebibytes;
  }

  /** Returns the limit of a file with a name. */
  public static FileLimit of(String name) {
    return switch (FileKind.of(name.replace('\\', '/'))) {
      case PROPERTIES, YAML, VARIABLES -> CONFIGURATION;
      default -> OTHER;
    };
  }

  /**
   * Returns the content of a file.
   *
   * @throws Exceeded if it exceeds the limit for its name
   */
  public static byte[] read(Path file) throws IOException {
    return of(file.toString()).read(Files.newInputStream(file), file.toString());
  }

  /** Returns the content of a stream, and closes the stream. */
  public byte[] read(InputStream stream, String name) throws IOException {
    try (stream) {
      byte[] bytes = stream.readNBytes((mebibytes << 20) + 1);
      check(bytes.length, name);
      return bytes;
    }
  }

  /** Fails if YAML exceeds its limit once each alias is a copy, as it is for Spring Boot. */
  public static void checkAliases(byte[] content, String name) {
    long added = name.endsWith(".properties") ? 0 : YamlAliases.addedBy(content);
    if (added > 0 && !CONFIGURATION.allows(content.length + added)) {
      throw new Exceeded(
          name,
          CONFIGURATION.reason() + " with its aliases expanded",
          "Spring Boot copies the value of an anchor for each alias. Use fewer aliases, and none"
              + " within its own anchor.");
    }
  }

  public boolean allows(long size) {
    return size <= mebibytes << 20;
  }

  /** Returns the limit, in words that follow "The file is". */
  String reason() {
    return "larger than %s MiB".formatted(mebibytes);
  }

  /** Fails if a file of this size exceeds the limit. */
  public void check(long size, String name) {
    if (!allows(size)) {
      throw exceededBy(name);
    }
  }

  /** Returns the refusal of a file that is larger than the limit. */
  public Exceeded exceededBy(String name) {
    return new Exceeded(name, reason(), SPLIT);
  }

  /** Fails if the reader of a file has found too many settings. Each repeats its parents' names. */
  static void check(List<Setting> settings) {
    if (settings.size() > MAX_SETTINGS) {
      throw new Exceeded("A file", "longer than 250,000 values", SPLIT);
    }
  }

  /** Returns the limits of a parser of YAML or JSON, unless a failure has another cause. */
  public static Optional<String> ofParser(RuntimeException failure) {
    String others = ", or exceeds another limit of the parser";
    if (failure instanceof StreamConstraintsException) {
      return Optional.of(deeperThan(StreamReadConstraints.DEFAULT_MAX_DEPTH) + others);
    }
    // SnakeYAML has subclasses for errors of syntax, and a cause for those of encoding
    return failure.getClass() == YAMLException.class && failure.getCause() == null
        ? Optional.of(deeperThan(new LoaderOptions().getNestingDepthLimit()) + others)
        : Optional.empty();
  }

  /** Returns the refusal of XML with more than {@link #MAX_LEVELS} levels. */
  public static Exceeded tooDeep(String name) {
    return new Exceeded(name, deeperThan(MAX_LEVELS), "Check that each element is closed.");
  }

  private static String deeperThan(int levels) {
    return "nested deeper than %s levels".formatted(levels);
  }

  /** A file is beyond a limit. A subcommand that can do without the file skips it. */
  public static final class Exceeded extends LatchkeyException {

    private final String reason;

    private Exceeded(String file, String reason, String action) {
      super("%s is %s, which is the most that the command reads".formatted(file, reason), action);
      this.reason = reason;
    }

    /** Returns the limit, in words that follow "The file is". */
    public String reason() {
      return reason;
    }

    /** Returns the same refusal with the name of the file, which a reader of text does not know. */
    Exceeded of(String file) {
      return new Exceeded(file, reason, action());
    }
  }
}
