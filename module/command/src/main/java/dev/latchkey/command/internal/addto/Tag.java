package dev.latchkey.command.internal.addto;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The offsets of an element in a text, which an XML parser does not report.
 *
 * @param content the offset after the opening tag, which is {@code end} for {@code <element/>}
 */
record Tag(int start, int content, int end) {

  private static final Pattern MARKUP =
      Pattern.compile(
          "(?s)<!--.*?-->|<!\\[CDATA\\[.*?]]>|<\\?.*?\\?>"
              + "|(?<tag><[^!?](?:[^>\"']++|\"[^\"]*+\"|'[^']*+')*+>)");

  /** Returns the elements in the order of their opening tags. */
  static List<Tag> in(String text) {
    List<Tag> tags = new ArrayList<>();
    Deque<Tag> open = new ArrayDeque<>();
    for (Matcher markup = MARKUP.matcher(text); markup.find(); ) {
      String tag = markup.group("tag");
      if (tag != null && !tag.startsWith("</")) {
        open.push(new Tag(markup.start(), markup.end(), markup.end()));
      }
      if (tag != null && (tag.startsWith("</") || tag.endsWith("/>")) && !open.isEmpty()) {
        Tag first = open.pop();
        tags.add(new Tag(first.start, first.content, markup.end()));
      }
    }
    tags.sort(Comparator.comparingInt(Tag::start));
    return tags;
  }
}
