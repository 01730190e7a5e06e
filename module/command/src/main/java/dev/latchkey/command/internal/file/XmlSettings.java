package dev.latchkey.command.internal.file;

import dev.latchkey.command.internal.file.Setting.Form;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the texts and attributes of XML. Unlike a parser, it also reads fragments, such as the
 * inside of a comment, knows the offset of each attribute, and resolves no entity.
 */
final class XmlSettings {

  private static final Pattern TAG = Pattern.compile("</?([\\w:.-]++)");

  private static final Pattern ATTRIBUTE =
      Pattern.compile("\\s*+([\\w:.-]++)\\s*+=\\s*+(?:\"([^\"]*+)\"|'([^']*+)')");

  private static final Pattern TAG_END = Pattern.compile("\\s*+(/?)>");

  /** Attributes and elements that name a value next to them. */
  private static final Set<String> NAMES = Set.of("name", "key", "param-name", "env-entry-name");

  private static final Set<String> VALUES =
      Set.of("value", "defaultValue", "param-value", "env-entry-value");

  private final String text;
  private final Lines lines;
  private final List<Setting> settings = new ArrayList<>();
  private final Deque<Element> open = new ArrayDeque<>();

  private XmlSettings(String text) {
    this.text = text;
    this.lines = new Lines(text);
  }

  static List<Setting> of(String text) {
    XmlSettings reader = new XmlSettings(text);
    int position = 0;
    while (position < text.length()) {
      position = reader.readAt(position);
    }
    return reader.settings;
  }

  /**
   * Finds the settings in comments, where a sentence that follows a tag is not the value of that
   * element.
   */
  static List<Setting> ofComments(String text) {
    return of(text).stream()
        .map(each -> each.value().contains(" ") ? each.withForm(Form.TEXT) : each)
        .toList();
  }

  /** Reads the markup at an offset, and returns the offset after that markup. */
  private int readAt(int start) {
    if (text.startsWith("<!--", start)) {
      return indexOf("-->", start + 4) + 3;
    }
    if (text.startsWith("<![CDATA[", start)) {
      int end = indexOf("]]>", start);
      content(start + 9, end);
      return end + 3;
    }
    Matcher tag = at(TAG, start);
    if (!tag.lookingAt()) {
      int end = indexOf("<", start + 1);
      content(start, end);
      return end;
    }
    if (text.startsWith("</", start)) {
      open.poll();
      return indexOf(">", start) + 1;
    }
    return element(Setting.shortened(tag.group(1)), tag.end());
  }

  private int element(String tag, int start) {
    String name = "";
    int value = -1;
    int position = start;
    Matcher attribute = at(ATTRIBUTE, position);
    while (attribute.lookingAt()) {
      int group = attribute.start(2) < 0 ? 3 : 2;
      String key = attribute.group(1);
      value = VALUES.contains(key) ? settings.size() : value;
      name = NAMES.contains(key) ? Setting.shortened(attribute.group(group)) : name;
      add(Setting.nested(tag, key), attribute.start(group), attribute.end(group));
      position = attribute.end();
      attribute.region(position, text.length());
    }
    if (value >= 0 && !name.isEmpty()) {
      settings.set(value, settings.get(value).withName(name));
    }
    Matcher end = at(TAG_END, position);
    boolean isClosed = end.lookingAt();
    if (!isClosed || end.group(1).isEmpty()) {
      open.push(new Element(tag, name.isEmpty() ? nameOf(tag) : name));
    }
    return isClosed ? end.end() : position;
  }

  /** The name of an element's text. Those of Maven's properties are complete without a parent. */
  private String nameOf(String tag) {
    Element parent = open.peek();
    if (parent == null || parent.tag().equals("properties")) {
      return tag;
    }
    return VALUES.contains(tag) ? parent.name() : Setting.nested(parent.tag(), tag);
  }

  private void content(int start, int end) {
    String content = text.substring(start, end);
    if (content.isBlank()) {
      return;
    }
    Element element = open.poll();
    int first = end - content.stripLeading().length();
    add(element == null ? "" : element.name(), first, first + content.strip().length());
    if (element != null) {
      if (NAMES.contains(element.tag()) && !open.isEmpty()) {
        open.push(new Element(open.pop().tag(), Setting.shortened(content.strip())));
      }
      open.push(element);
    }
  }

  private void add(String name, int start, int end) {
    String value =
        text.substring(start, end)
            .replace("&lt;", "<")
            .replace("&gt;", ">")
            .replace("&quot;", "\"")
            .replace("&apos;", "'")
            .replace("&amp;", "&");
    settings.add(new Setting(Form.DATA, 0, name, value, lines.at(start), start, end));
    FileLimit.check(settings);
  }

  private Matcher at(Pattern pattern, int start) {
    return pattern.matcher(text).region(start, text.length());
  }

  private int indexOf(String part, int start) {
    int index = text.indexOf(part, start);
    return index < 0 ? text.length() : index;
  }

  private record Element(String tag, String name) {}
}
