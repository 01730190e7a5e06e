package dev.latchkey.command.internal.edit;

import dev.latchkey.command.internal.file.FileKind;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Proposes texts in which a document of a file has one more property. They are only proposals:
 * Spring Boot's loader decides which of them is right.
 */
final class Insertions {

  private static final Pattern PARENT = Pattern.compile(" *([\\w.-]+) *:\\s*(?:#.*)?\\s*");

  private final boolean isYaml;
  private final String end;
  private final List<String> lines;

  Insertions(String text, FileKind kind) {
    this.isYaml = kind == FileKind.YAML;
    this.end = text.contains("\r\n") ? "\r\n" : "\n";
    this.lines = text.isEmpty() ? List.of() : List.of(text.split("(?<=\\n)"));
  }

  /** The best proposal for each document comes first. */
  List<String> of(String name, String value) {
    List<String> texts = new ArrayList<>();
    String flat = isYaml ? name + ": " + scalar(value) : name + "=" + value;
    int from = 0;
    for (int to = 0; to <= lines.size(); to++) {
      if (to == lines.size() || line(to).matches(isYaml ? "---(\\s+#.*)?\\s*" : "[#!]---\\s*")) {
        if (isYaml) {
          texts.add(nested(from, to, 0, name, scalar(value)));
        }
        texts.add(inserted(afterContent(from, to), flat));
        texts.add(inserted(from, flat));
        from = to + 1;
      }
    }
    return texts;
  }

  /** The text with an empty document at its end. */
  String withDocument() {
    return inserted(lines.size(), end + (isYaml ? "---" : "#---"));
  }

  /** Descends into the parents that the block between two lines already has. */
  private String nested(int from, int to, int least, String name, String value) {
    int indent = content(from, to).map(this::indent).findFirst().orElse(least);
    int[] keys = content(from, to).filter(each -> indent(each) == indent).toArray();
    int step =
        content(0, lines.size()).map(this::indent).filter(each -> each > 0).findFirst().orElse(2);
    for (int i = 0; i < keys.length; i++) {
      Matcher parent = PARENT.matcher(line(keys[i]));
      if (parent.matches() && name.startsWith(parent.group(1) + ".")) {
        String rest = name.substring(parent.group(1).length() + 1);
        return nested(
            keys[i] + 1, i + 1 < keys.length ? keys[i + 1] : to, indent + step, rest, value);
      }
    }
    String[] parts = name.split("\\.", -1);
    return inserted(
        afterContent(from, to),
        IntStream.range(0, parts.length)
            .mapToObj(i -> " ".repeat(indent + i * step) + parts[i] + ":")
            .collect(Collectors.joining(end, "", " " + value)));
  }

  private String inserted(int index, String added) {
    String before = String.join("", lines.subList(0, index));
    return before
        + (before.isEmpty() || before.endsWith("\n") ? "" : end)
        + added
        + end
        + String.join("", lines.subList(index, lines.size()));
  }

  private int afterContent(int from, int to) {
    return content(from, to).map(each -> each + 1).max().orElse(to);
  }

  private IntStream content(int from, int to) {
    return IntStream.range(from, to).filter(each -> !line(each).matches("(?s)\\s*(#.*)?"));
  }

  private int indent(int index) {
    return line(index).length() - line(index).stripLeading().length();
  }

  private String line(int index) {
    return lines.get(index).replace("\uFEFF", "");
  }

  private static String scalar(String value) {
    return value.matches("(?i)(?!(?:yes|no|on|off|null)$)[a-z/][\\w./:-]*(?<!:)")
            || value.matches("\\$\\{[\\w@/#.%-]+}|[\\w.-]+(?:,[\\w.-]+)+(?<=[a-zA-Z])")
        ? value
        : "'" + value.replace("'", "''") + "'";
  }
}
