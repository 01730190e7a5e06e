package dev.latchkey.command.internal.addto;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.build.PomXml;
import dev.latchkey.command.internal.edit.ChangedFile;
import dev.latchkey.command.internal.file.FileLimit;
import dev.latchkey.command.internal.file.Lines;
import dev.latchkey.command.internal.file.TextFile;
import eu.maveniverse.domtrip.Comment;
import eu.maveniverse.domtrip.Document;
import eu.maveniverse.domtrip.Editor;
import eu.maveniverse.domtrip.Element;
import eu.maveniverse.domtrip.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A POM in memory, whose edits leave the rest of its text as it is. */
final class Pom {

  private final Path path;
  private final TextFile file;
  private final Element project;
  private final String original;
  private final List<String> changes = new ArrayList<>();

  private Pom(Path path, TextFile file) {
    this.path = path;
    this.file = file;
    this.project = Document.of(file.text()).root();
    this.original = project.toXml().strip();
  }

  /** Reads the file that a path leads to, so that a symbolic link remains a link. */
  static Pom read(Path path) throws IOException {
    TextFile file = PomXml.open(path.toRealPath(), path.toString());
    if (PomXml.read(file).filter(root -> root.getTagName().equals("project")).isEmpty()) {
      throw new LatchkeyException(
          "%s cannot be read as a POM".formatted(file),
          "To find the cause, run `mvn validate`. Correct the file, and run this script again.");
    }
    if (!file.isExact()) { // Maven accepts bytes of another encoding, and this one keeps them all
      file = TextFile.of(file.path(), file.name(), FileLimit.read(file.path()), ISO_8859_1);
    }
    return new Pom(path, file);
  }

  static Optional<String> text(Element parent, String path) {
    return parent.selectFirst(path).map(Element::textContentTrimmed);
  }

  /** Copies an entry. The margin is the line break and the indentation before the copy. */
  static Element indented(Element entry, String margin, String step) {
    Element copy = Element.text(entry.name(), entry.textContent()).precedingWhitespace(margin);
    entry.childElements().forEach(child -> copy.addChild(indented(child, margin + step, step)));
    return copy.innerPrecedingWhitespace(entry.hasChildElements() ? margin : "");
  }

  Path path() {
    return path;
  }

  Element project() {
    return project;
  }

  /** Returns the elements at a path such as {@code build/plugins/plugin}. */
  Stream<Element> at(String path) {
    return project.select(path).stream();
  }

  Optional<String> first(String path) {
    return text(project, path);
  }

  /** Returns all elements in the order of the file. */
  Stream<Element> elements() {
    return Stream.concat(Stream.of(project), project.descendants());
  }

  /** DOMTrip reports no positions, so a character that XML forbids marks the element. */
  String locationOf(Element element) {
    String tag = element.originalOpenTag();
    element.originalOpenTag("\0");
    String marked = edited();
    element.originalOpenTag(tag);
    return file + ":" + new Lines(marked).at(marked.indexOf('\0'));
  }

  /**
   * Inserts a copy of an entry, indented like its neighbor. DOMTrip's editor would take the
   * smallest indentation in the file.
   *
   * @param previous the child that the copy follows, or null to make the copy the first child
   */
  void insert(Element entry, Element parent, @Nullable Element previous) {
    if (!parent.textContent().isBlank()) {
      throw notUnderstood();
    }
    String step = project.childElements().findFirst().map(Pom::margin).orElse("");
    step = step.replaceAll("[\\r\\n]", "");
    Optional<Element> neighbor =
        Optional.ofNullable(previous).or(() -> parent.childElements().findFirst());
    String margin = neighbor.map(Pom::margin).orElse(margin(parent) + step);
    if (neighbor.isEmpty() && parent.innerPrecedingWhitespace().isEmpty()) {
      parent.innerPrecedingWhitespace(margin(parent));
    }
    if (parent.selfClosing()) {
      parent.originalOpenTag("");
    }
    int index = previous == null ? 0 : previous.siblingIndex() + 1;
    while (index < parent.childCount()
        && parent.child(index) instanceof Comment comment
        && margin(comment).isEmpty()) {
      index++; // a comment at the end of a line belongs to that line
    }
    insertAt(index, parent, indented(entry, margin, margin.isEmpty() ? "" : step));
  }

  /** Adds only whole lines. If a blank line precedes them, one follows them too. */
  private static void insertAt(int index, Element parent, Element copy) {
    Node next = index < parent.childCount() ? parent.child(index) : null;
    String gap = next == null ? parent.innerPrecedingWhitespace() : next.precedingWhitespace();
    String before = beforeLastBreak(gap);
    String after = gap.substring(before.length());
    if (before.contains("\n")) {
      after = after.replaceAll("[ \\t]", "") + after;
    }
    if (next == null) {
      parent.innerPrecedingWhitespace(after);
    } else {
      next.precedingWhitespace(after);
    }
    parent.insertChild(index, copy.precedingWhitespace(before + copy.precedingWhitespace()));
  }

  void setText(Element element, String value) {
    new Editor().setTextContent(element, value);
  }

  /** Notes an edit for the user. */
  void describe(String change) {
    changes.add(change);
  }

  /**
   * Returns the edited file, or empty if nothing was edited.
   *
   * @throws LatchkeyException if DOMTrip does not reproduce the file, or the result is not XML
   */
  Optional<ChangedFile> changed() {
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    String text = edited();
    if (!file.text().contains(original) || PomXml.read(file.withText(text)).isEmpty()) {
      throw notUnderstood();
    }
    return Optional.of(new ChangedFile(file, text, changes));
  }

  /** DOMTrip would reorder what precedes the root, and rewrite the tags around an edit. */
  private String edited() {
    project.clearModified();
    return file.text().replace(original, project.toXml().strip());
  }

  /** Returns the line break and indentation before a node, or nothing within a line. */
  private static String margin(Node node) {
    String space = node.precedingWhitespace();
    return space.substring(beforeLastBreak(space).length());
  }

  private static String beforeLastBreak(String space) {
    return space.replaceFirst("\\R[ \\t]*\\z", "");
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
