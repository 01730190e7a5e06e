package dev.latchkey.command.audit.internal.file;

/**
 * A named value in a file.
 *
 * @param document index of the document in a file that has several
 * @param value the text that the application sees
 * @param line line at which the value begins, from 1
 * @param start offset of the value in the text of the file
 * @param end offset after the value
 */
public record Setting(
    Form form, int document, String name, String value, int line, int start, int end) {

  /** The syntax around a value. */
  public enum Form {
    PROPERTIES,
    YAML,
    /** A value between brackets or braces. */
    YAML_FLOW,
    /** A file within a value, whose positions are not those of the outer file. */
    EMBEDDED,
    /** A value of a Kubernetes Secret. */
    KUBERNETES_SECRET,
    VARIABLE,
    /** A command or another line of text. */
    TEXT,
    SOURCE
  }

  public Setting withValue(String value) {
    return new Setting(form, document, name, value, line, start, end);
  }

  /** The value is not part of the text. */
  @Override
  public String toString() {
    return "Setting[name=%s, line=%s]".formatted(name, line);
  }
}
