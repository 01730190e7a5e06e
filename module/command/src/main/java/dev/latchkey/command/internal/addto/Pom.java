package dev.latchkey.command.internal.addto;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.build.PomXml;
import dev.latchkey.command.internal.edit.ChangedFile;
import dev.latchkey.command.internal.file.Lines;
import dev.latchkey.command.internal.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;

/** A POM in memory, whose text and elements are edited together. */
final class Pom {

  /** A comment at the end of a line belongs to that line. */
  private static final Pattern REST_OF_LINE =
      Pattern.compile(
          "(?:[ \\t]|(?><!--.*?-->))*+(?=(?<break>\\r\\n?+|\\n)(?<blank>[ \\t]*[\\r\\n])?)");

  private final Path path;
  private final TextFile file;
  private final Element project;
  private final List<String> changes = new ArrayList<>();
  private String text;

  private Pom(Path path, TextFile file, Element project) {
    this.path = path;
    this.file = file;
    this.project = project;
    this.text = file.text();
  }

  /** Reads the file that a path leads to, so that a symbolic link remains a link. */
  static Pom read(Path path) throws IOException {
    TextFile file = PomXml.open(path.toRealPath(), path.toString());
    return PomXml.read(file)
        .filter(root -> root.getTagName().equals("project"))
        .map(root -> new Pom(path, file, root))
        .orElseThrow(
            () ->
                new LatchkeyException(
                    "%s cannot be read as a POM".formatted(file),
                    "To find the cause, run `mvn validate`. Correct the file, and run this script again."));
  }

  Path path() {
    return path;
  }

  Element project() {
    return project;
  }

  /** Returns all elements in the order of the file. */
  Stream<Element> elements() {
    return Stream.concat(Stream.of(project), PomXml.all(project.getElementsByTagName("*")));
  }

  String locationOf(Element element) {
    return file + ":" + new Lines(text).at(tag(element).start());
  }

  /**
   * Inserts a copy of an element.
   *
   * @param previous the child that the copy follows, or null to make the copy the first child
   */
  void insert(Element element, Element parent, @Nullable Element previous) {
    Tag tag = tag(parent);
    if (tag.content() == tag.end()) {
      replace(tag.end() - "/>".length(), tag.end(), "></%s>".formatted(parent.getTagName()));
    }
    int position = previous == null ? tag(parent).content() : tag(previous).end();
    Layout layout = layoutIn(parent, previous);
    String lines = layout.format(element);
    Matcher rest = REST_OF_LINE.matcher(text).region(position, text.length());
    if (rest.lookingAt()) {
      position = rest.end();
      lines = (previous == null || rest.group("blank") == null ? "" : rest.group("break")) + lines;
    } else if (!layout.margin().isEmpty() && text.startsWith("</", position)) {
      lines += margin(parent);
    }
    replace(position, position, lines);
    parent.insertBefore(
        project.getOwnerDocument().importNode(element, true),
        previous == null ? parent.getFirstChild() : previous.getNextSibling());
  }

  void setText(Element element, String value) {
    Tag tag = tag(element);
    String content = text.substring(tag.content(), tag.end());
    replace(tag.content(), tag.end(), content.replace(element.getTextContent().strip(), value));
    element.setTextContent(value);
  }

  /** Notes an edit for the user. */
  void describe(String change) {
    changes.add(change);
  }

  /**
   * Returns the edited file, or empty if nothing was edited.
   *
   * @throws LatchkeyException if the edited text does not mean what was intended
   */
  Optional<ChangedFile> changed() {
    if (text.equals(file.text())) {
      return Optional.empty();
    }
    Optional<String> actual = PomXml.read(file.withText(text)).map(Layout.NONE::format);
    if (!actual.equals(Optional.of(Layout.NONE.format(project)))) {
      throw notUnderstood();
    }
    return Optional.of(new ChangedFile(file, text, changes));
  }

  /** Follows a neighbor of the new element, or else the parent's own indentation. */
  private Layout layoutIn(Element parent, @Nullable Element previous) {
    String step = firstChild(project).map(it -> margin(it).replaceAll("[\\r\\n]", "")).orElse("");
    return Optional.ofNullable(previous)
        .or(() -> firstChild(parent))
        .map(neighbor -> new Layout(margin(neighbor), step))
        .orElseGet(() -> new Layout(margin(parent), step).ofChildren());
  }

  private static Optional<Element> firstChild(Element parent) {
    return PomXml.all(parent.getChildNodes()).findFirst();
  }

  /** Returns the line break and indentation before an element, or nothing within a line. */
  private String margin(Element element) {
    int start = tag(element).start();
    Lines lines = new Lines(text);
    int line = lines.at(start);
    String margin = line == 1 ? "" : text.substring(lines.end(line - 1), start);
    return margin.isBlank() ? margin : "";
  }

  private Tag tag(Element element) {
    List<Element> elements = elements().toList();
    List<Tag> tags = Tag.in(text);
    if (tags.size() != elements.size()) {
      throw notUnderstood();
    }
    return tags.get(elements.indexOf(element));
  }

  private void replace(int start, int end, String replacement) {
    text = text.substring(0, start) + replacement + text.substring(end);
  }

  private LatchkeyException notUnderstood() {
    return new LatchkeyException(
        "%s cannot be edited safely".formatted(file),
        "The file uses XML that this script does not understand, such as an entity. Edit it by hand.");
  }

  @Override
  public String toString() {
    return file.name();
  }
}
