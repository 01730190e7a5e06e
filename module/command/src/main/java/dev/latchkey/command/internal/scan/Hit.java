package dev.latchkey.command.internal.scan;

import dev.latchkey.command.internal.file.Lines;
import dev.latchkey.command.internal.file.Setting;
import dev.latchkey.command.internal.file.TextFile;
import dev.latchkey.command.internal.rule.PlaintextSecret;
import dev.latchkey.internal.Printable;
import org.jspecify.annotations.Nullable;

/**
 * A plaintext secret in a file. Its text representation does not contain it. It keeps only a few
 * characters of the file, so that memory does not grow with the size of a project.
 *
 * @param file path below the project's directory, with slashes
 * @param before the text before the value
 * @param trace see {@link Traces}
 */
public record Hit(
    String file, Setting setting, PlaintextSecret found, String before, String trace) {

  private static final int BEFORE = 121;

  /** The property of a file that is a secret as a whole. */
  static final String FILE = "(file)";

  /** The property of a secret that has no name. */
  public static final String TEXT = "(text)";

  static Hit in(TextFile file, Lines lines, Setting setting, PlaintextSecret found) {
    String before = file.text().substring(Math.max(0, setting.start() - BEFORE), setting.start());
    String secret = setting.value().substring(found.start(), found.end());
    return new Hit(file.name(), setting, found, before, Traces.of(secret, setting, file, lines));
  }

  /** A file that is a secret as a whole. */
  static Hit ofFile(String name, String why, boolean isExample) {
    return new Hit(
        name,
        new Setting(Setting.Form.TEXT, 0, FILE, "", 1, 0, 0),
        new PlaintextSecret(0, 0, why, isExample),
        "",
        "");
  }

  public String secret() {
    return setting.value().substring(found.start(), found.end());
  }

  /**
   * @param committed whether Git's history has the secret; null if unknown
   */
  public Finding finding(@Nullable Boolean committed) {
    return new Finding(file, setting.line(), setting.name(), found.why(), committed);
  }

  boolean isWholeFile() {
    return setting.value().isEmpty();
  }

  @Override
  public String toString() {
    return Printable.inJavaNotation("%s:%s %s".formatted(file, setting.line(), setting.name()));
  }
}
