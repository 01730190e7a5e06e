package dev.latchkey.command.internal.addto;

import static java.util.stream.Collectors.joining;

import dev.latchkey.command.internal.build.PomXml;
import org.w3c.dom.Element;

/**
 * The white space around an element.
 *
 * @param margin the line break and the indentation before the element; empty within a line
 * @param step the further indentation of the element's children
 */
record Layout(String margin, String step) {

  /** No white space, so two elements have the same text if they mean the same. */
  static final Layout NONE = new Layout("", "");

  Layout ofChildren() {
    return margin.isEmpty() ? NONE : new Layout(margin + step, step);
  }

  /** Returns an element as text that begins with the margin. */
  String format(Element element) {
    String children =
        PomXml.all(element.getChildNodes()).map(ofChildren()::format).collect(joining());
    String content = children.isEmpty() ? element.getTextContent().strip() : children + margin;
    return "%1$s<%2$s>%3$s</%2$s>".formatted(margin, element.getTagName(), content);
  }
}
