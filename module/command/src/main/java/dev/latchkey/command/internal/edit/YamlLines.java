package dev.latchkey.command.internal.edit;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Edits the lines of nested YAML, where a name is spread over several. */
final class YamlLines {

  private static final Pattern PARENT = Pattern.compile("\\s*(?:- )?[^\\s#][^#]*:\\s*(?:#.*)?\\s*");

  private final List<String> lines;

  private YamlLines(String text) {
    this.lines = new ArrayList<>(List.of(text.split("(?<=\\n)")));
  }

  /**
   * Moves a line, and the comment above it, behind the block that it is in. Parents without other
   * children are removed.
   *
   * @param name the full name, in place of the nested one
   */
  static void moveToTopLevel(StringBuilder text, int lineStart, String name) {
    YamlLines yaml = new YamlLines(text.toString());
    int index = (int) text.substring(0, lineStart).lines().count();
    yaml.move(index, name);
    text.replace(0, text.length(), String.join("", yaml.lines));
  }

  private void move(int index, String name) {
    String line = lines.remove(index);
    List<String> moved = new ArrayList<>();
    moved.add(name + line.substring(line.indexOf(':')));
    int next = index;
    while (isComment(next - 1)) {
      moved.add(0, lines.remove(--next).stripLeading());
    }
    while (isParentWithoutChildren(next - 1, next)) {
      lines.remove(--next);
    }
    while (next < lines.size() && !isTopLevel(next)) {
      next++;
    }
    while (next > 0 && lines.get(next - 1).isBlank()) {
      next--;
    }
    if (next > 0 && !lines.get(next - 1).endsWith("\n")) {
      // the last line of the file has no end, and keeps none
      lines.set(next - 1, lines.get(next - 1) + (line.endsWith("\r\n") ? "\r\n" : "\n"));
      moved.set(moved.size() - 1, moved.getLast().stripTrailing());
    }
    lines.addAll(next, moved);
  }

  private boolean isComment(int index) {
    return index >= 0 && lines.get(index).stripLeading().startsWith("#") && !isTopLevel(index);
  }

  private boolean isTopLevel(int index) {
    return !lines.get(index).isBlank() && indentation(index) == 0;
  }

  private boolean isParentWithoutChildren(int index, int next) {
    if (index < 0 || !PARENT.matcher(lines.get(index)).matches()) {
      return false;
    }
    int child = next;
    while (child < lines.size() && (lines.get(child).isBlank() || isComment(child))) {
      child++;
    }
    return child == lines.size() || indentation(child) <= indentation(index);
  }

  private int indentation(int index) {
    String line = lines.get(index);
    return line.length() - line.stripLeading().length();
  }
}
