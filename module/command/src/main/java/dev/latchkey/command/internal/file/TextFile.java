package dev.latchkey.command.internal.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.command.internal.file.Setting.Form;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.reader.UnicodeReader;
import tools.jackson.core.JacksonException;

/**
 * A file of a project. Its text includes the byte order mark, so that unchanged parts are written
 * back as they were.
 *
 * @param name path below the project's directory, with slashes
 * @param isExact whether the text has every byte of the file. Otherwise, U+FFFD replaces some
 */
public record TextFile(
    Path path, String name, String text, Charset charset, FileKind kind, boolean isExact) {

  /** A byte order mark, also that of UTF-8 when read as ISO 8859-1. */
  private static final Pattern MARK = Pattern.compile("\uFEFF|\u00EF\u00BB\u00BF");

  public TextFile(Path path, String name, String text, Charset charset, FileKind kind) {
    this(path, name, text, charset, kind, true);
  }

  public static TextFile read(Path path, String name) throws IOException {
    byte[] bytes = FileLimit.read(path);
    return of(path, name, bytes, charset(bytes, FileKind.of(name)));
  }

  /** Decodes a file whose encoding is declared. */
  public static TextFile of(Path path, String name, byte[] bytes, Charset charset) {
    FileKind kind = FileKind.of(name);
    String text = new String(bytes, charset);
    if (text.startsWith("latchkey-sealed-1 ")) { // whatever its name, it has no settings
      kind = FileKind.OTHER;
    } else if (kind == FileKind.OTHER && LineSettings.isShellScript(text)) {
      kind = FileKind.SCRIPT;
    }
    boolean isExact = charset.canEncode() && Arrays.equals(text.getBytes(charset), bytes);
    return new TextFile(path, name, text, charset, kind, isExact);
  }

  /** Returns UTF-16 after its mark, or else UTF-8, or Spring Boot's ISO 8859-1 for properties. */
  static Charset charset(byte[] bytes, FileKind kind) throws IOException {
    try (UnicodeReader reader = new UnicodeReader(new ByteArrayInputStream(bytes))) {
      reader.read(new char[0]); // reads only the mark
      Charset charset = Charset.forName(reader.getEncoding());
      return kind == FileKind.PROPERTIES && charset.equals(UTF_8) ? ISO_8859_1 : charset;
    }
  }

  public TextFile withText(String text) {
    return new TextFile(path, name, text, charset, kind, isExact);
  }

  /** Whether Spring Boot takes a byte order mark for a part of the first property's name. */
  public boolean hidesFirstProperty() {
    return kind == FileKind.PROPERTIES && !withoutMark(text).equals(text);
  }

  /** A text with spaces instead of its byte order mark, so that offsets stay the same. */
  public static String withoutMark(String text) {
    Matcher mark = MARK.matcher(text);
    return mark.lookingAt() ? " ".repeat(mark.end()) + text.substring(mark.end()) : text;
  }

  /** Why Spring Boot cannot decode this file, if it is one of the kinds that it reads. */
  public Optional<String> wrongEncoding() {
    if (kind() == FileKind.YAML && !isExact) {
      return Optional.of("not UTF-8");
    }
    return kind() == FileKind.PROPERTIES && !charset.equals(ISO_8859_1)
        ? Optional.of("in %s, which Spring Boot does not read".formatted(charset))
        : Optional.empty();
  }

  /**
   * The settings in the file.
   *
   * @throws YAMLException if the file is not valid YAML: see {@link #lines()}
   * @throws JacksonException if it is not valid JSON
   */
  public List<Setting> settings() {
    try {
      return settingsIn(withoutMark(text));
    } catch (FileLimit.Exceeded ex) {
      throw ex.of(name);
    }
  }

  private List<Setting> settingsIn(String content) {
    return switch (kind()) {
      case PROPERTIES -> inContext(PropertiesSettings.of(content, Form.PROPERTIES));
      case YAML -> inContext(YamlSettings.of(text));
      case JSON -> inContext(JsonSettings.of(content));
      case XML -> inContext(XmlSettings.of(content));
      case SOURCE -> SourceSettings.of(content, isJava());
      case SCRIPT -> script(content);
      case VARIABLES -> LineSettings.ofVariables(content);
      case CONFIGURATION -> configuration(content);
      case SQL ->
          Stream.of(
                  SqlInserts.passwords(content),
                  LineSettings.ofQuotedFiles(content),
                  LineSettings.ofText(content))
              .flatMap(List::stream)
              .toList();
      case KEY_STORE, OTHER ->
          FileKind.lastPart(name).endsWith(".md")
              ? LineSettings.ofMarkdown(content)
              : LineSettings.ofValue(FileKind.lastPart(name), content);
    };
  }

  private List<Setting> script(String content) {
    return LineSettings.ofScript(content, FileKind.lastPart(name).matches("makefile|.*\\.mk"));
  }

  private List<Setting> configuration(String content) {
    String file = FileKind.lastPart(name);
    if (file.endsWith(".txt")) {
      List<Setting> single = LineSettings.ofValue(file, content);
      return single.isEmpty() ? LineSettings.ofProse(content) : single;
    }
    if (file.endsWith(".http")) { // requests carry data
      return lines().stream()
          .map(each -> each.form() == Form.VARIABLE ? each.withForm(Form.DATA) : each)
          .toList();
    }
    return switch (file) {
      case ".netrc", "_netrc" -> LineSettings.ofNetrc(content);
      case ".pgpass" -> LineSettings.ofPgpass(content);
      default -> lines();
    };
  }

  /** What looks like a setting on a line of its own, for example in the template of a file. */
  public List<Setting> lines() {
    return inContext(LineSettings.ofUnknown(withoutMark(text)));
  }

  /** The lines with a command whose arguments are the elements of a list. */
  public List<Setting> listedCommands() {
    return kind() == FileKind.YAML || kind() == FileKind.SCRIPT
        ? LineSettings.ofListedCommands(text)
        : List.of();
  }

  /**
   * The commands that span several lines. Each character of a value is at its offset in the file.
   */
  public List<Setting> longCommands() {
    return switch (kind()) {
      case SCRIPT -> LongCommands.continued(text);
      case YAML -> LongCommands.listed(text);
      default -> List.of();
    };
  }

  /** The settings that are commented out, in the form that they would have otherwise. */
  public List<Setting> comments() {
    String content = withoutMark(text);
    return switch (kind()) {
      case XML -> inContext(XmlSettings.ofComments(Comments.inXml(content)));
      case SOURCE -> SourceSettings.of(Comments.inSource(content), isJava());
      case SCRIPT -> script(Comments.inLines(content));
      case PROPERTIES, YAML, JSON, VARIABLES, CONFIGURATION ->
          inContext(LineSettings.ofProse(Comments.inLines(content)));
      case SQL, KEY_STORE, OTHER -> List.of();
    };
  }

  private boolean isJava() {
    return name.endsWith(".java");
  }

  private List<Setting> inContext(List<Setting> settings) {
    if (ChartValues.areIn(name)) {
      return ChartValues.withNames(settings);
    }
    return Translations.areIn(name, settings)
        ? settings.stream().map(each -> each.withForm(Form.TEXT)).toList()
        : settings;
  }

  @Override
  public String toString() {
    return name;
  }
}
