package dev.latchkey.command.internal.edit;

import static java.util.stream.Collectors.joining;

import dev.latchkey.command.internal.file.Setting;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Another name or value for a setting.
 *
 * @param value the value as the application sees it, with references
 */
public record Edit(Setting setting, String name, String value) {

  /** The property that lists the moved names. Its value is not secret. */
  public static final String NOT_EMPTY = "latchkey.lookups.not-empty";

  private static final Pattern REFERENCE =
      Pattern.compile("\\$\\{vault@[^{}]*}|(?:optional:)?latchkey:[^,]*");

  /** Variables whose last default is a reference, and nothing else. */
  private static final Pattern DEFAULT =
      Pattern.compile("(?:\\$\\{[\\w.-]++:)++\\$\\{vault@[^{}]*+}++");

  private static final Pattern PLAIN_YAML =
      Pattern.compile("(?![\\s\\S]*(?:: |:$| #|\\s$|\\R))[A-Za-z0-9$/][\\s\\S]*");

  /** The value as it is written in the file, in the style of the previous one. */
  private String encoded(String previous) {
    return switch (setting.form()) {
      case PROPERTIES -> inProperties();
      case YAML, YAML_FLOW -> inYaml(previous);
      default -> throw new IllegalStateException("No value of " + setting.form() + " is edited");
    };
  }

  private String inProperties() {
    StringBuilder encoded = new StringBuilder();
    value
        .chars()
        .forEach(
            each -> {
              switch (each) {
                case '\\' -> encoded.append("\\\\");
                case '\n' -> encoded.append("\\n");
                case '\r' -> encoded.append("\\r");
                case ' ', '\t', '\f' ->
                    encoded.append(encoded.isEmpty() ? "\\" : "").append((char) each);
                default ->
                    encoded.append(each > 0xFF ? "\\u%04X".formatted(each) : (char) each + "");
              }
            });
    return encoded.toString();
  }

  private String inYaml(String previous) {
    if (previous.startsWith("'")) {
      return "'" + value.replace("'", "''") + "'";
    }
    boolean isPlain = !previous.startsWith("\"") && setting.form() == Setting.Form.YAML;
    return isPlain && PLAIN_YAML.matcher(value).matches()
        ? value
        : '"' + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }

  public boolean isEmpty() {
    return name.equals(setting.name()) && value.equals(setting.value());
  }

  /** Whether the name, or the last part of it, is on the line of the value, and no other name. */
  public boolean canRename(String text) {
    String key = text.substring(lineStart(text), setting.start()).strip();
    boolean isNested =
        setting.form() == Setting.Form.YAML
            && key.matches("[\\w.-]+:")
            && setting.name().endsWith("." + key.substring(0, key.length() - 1))
            && !text.substring(setting.start(), setting.end()).strip().contains("\n");
    return key.startsWith(setting.name()) || isNested;
  }

  /** Replaces the value, and then the name before it. */
  void apply(StringBuilder text) {
    int start = setting.start();
    if (!value.equals(setting.value())) {
      String previous = text.substring(start, setting.end());
      if (setting.form() != Setting.Form.PROPERTIES) { // where spaces are part of the value
        previous = previous.stripTrailing();
      }
      // an empty value of YAML begins directly after its colon
      String gap = previous.isEmpty() && setting.form() != Setting.Form.PROPERTIES ? " " : "";
      text.replace(start, start + previous.length(), gap + encoded(previous));
    }
    if (!name.equals(setting.name())) {
      int line = lineStart(text);
      int position = text.indexOf(setting.name(), line);
      if (position >= 0 && position < start) {
        text.replace(position, position + setting.name().length(), name);
      } else {
        YamlLines.moveToTopLevel(text, line, name);
      }
    }
  }

  private int lineStart(CharSequence text) {
    return text.toString().lastIndexOf('\n', setting.start() - 1) + 1;
  }

  /** The references without the text around them, which could contain another secret. */
  String masked() {
    if (name.equals(NOT_EMPTY)) {
      return value;
    }
    Matcher reference = REFERENCE.matcher(value);
    if (value.equals(setting.value()) || !reference.find()) {
      return "****";
    }
    return reference.matches() || DEFAULT.matcher(value).matches()
        ? value
        : reference.reset().results().map(each -> each.group() + "…").collect(joining("", "…", ""));
  }
}
