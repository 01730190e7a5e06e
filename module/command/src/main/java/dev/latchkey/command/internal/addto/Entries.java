package dev.latchkey.command.internal.addto;

import static dev.latchkey.command.internal.build.PomXml.all;
import static dev.latchkey.command.internal.build.PomXml.at;
import static dev.latchkey.command.internal.build.PomXml.children;
import static dev.latchkey.command.internal.build.PomXml.text;
import static java.util.stream.Collectors.joining;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.build.PomXml;
import dev.latchkey.command.internal.file.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.w3c.dom.Element;

/**
 * The entries that a Maven build needs for Latchkey.
 *
 * @param lines a project with only those entries
 */
record Entries(Element lines) {

  private static final String STARTER = "dependencies/dependency";

  /** Maven's usual order, in which a new section is placed. */
  private static final List<String> SECTIONS =
      List.of(
          "properties",
          "dependencyManagement",
          "dependencies",
          "repositories",
          "pluginRepositories",
          "build",
          "profiles");

  /** Reads the indented XML in the text that the script prints for pasting. */
  static Entries read(Path printed) throws IOException {
    TextFile file = TextFile.read(printed, printed.toString());
    String xml = file.text().lines().filter(line -> line.matches(" {4,}<.*")).collect(joining());
    return new Entries(PomXml.read(file.withText("<project>" + xml + "</project>")).orElseThrow());
  }

  String version() {
    return entry("properties/" + Versions.PROPERTY).getTextContent();
  }

  String starter() {
    return new Layout("\n    ", "  ").format(entry(STARTER));
  }

  boolean hasStarter(List<Pom> poms) {
    return poms.stream()
        .flatMap(pom -> at(pom.project(), STARTER))
        .anyMatch(each -> key(each).equals(key(entry(STARTER))));
  }

  /**
   * Adds what a build lacks. A build in which the starter is in place stays as its author left it.
   */
  void addTo(Reactor build) {
    Pom named = build.named();
    boolean isParent = Reactor.first(named, "packaging").orElse("").equals("pom");
    List<Pom> heirs = build.all().stream().filter(it -> build.lineage(it).contains(named)).toList();
    if (hasStarter(isParent ? build.all() : build.lineage(named)) && Versions.areIn(build)) {
      return;
    }
    if (!build.lineage(named).contains(build.top())) {
      throw notInherited("%s does not inherit from the top POM, %s".formatted(named, build.top()));
    }
    if (isParent && heirs.size() == 1 && Reactor.first(named, "modules/module").isPresent()) {
      throw notInherited("No module inherits from " + named);
    }
    add(build.top(), "properties/" + Versions.PROPERTY, "version " + version());
    for (Pom pom : Stream.concat(build.lineage(named).stream(), heirs.stream()).toList()) {
      // Maven asks a module's own repositories before those that the module inherits
      for (String path :
          List.of("repositories/repository", "pluginRepositories/pluginRepository")) {
        if (pom.equals(build.top()) || Reactor.first(pom, path).isPresent()) {
          add(
              pom,
              path,
              "the folder .mvn/latchkey to <%s>".formatted(path.replaceFirst("/.*", "")));
        }
      }
    }
    add(build.top(), "dependencyManagement/dependencies/dependency", "the BOM");
    add(build.top(), "build/plugins/plugin", "the Maven plugin");
    if (!isParent && !hasStarter(build.lineage(named))) {
      add(named, STARTER, "the starter");
    }
  }

  private static LatchkeyException notInherited(String finding) {
    return new LatchkeyException(
        finding,
        "Lines in the top POM would not reach your application. Paste the lines below into the"
            + " application's own pom.xml instead.");
  }

  /** Adds an entry with those of its surrounding elements that the POM does not have. */
  private void add(Pom pom, String path, String description) {
    Element ours = lines;
    Element theirs = pom.project();
    for (String name : path.split("/", -1)) {
      ours = children(ours, name).findFirst().orElseThrow();
      String key = key(ours);
      Optional<Element> existing = // a section has no key, but a property can be named 'id'
          children(theirs, name).filter(it -> key.isEmpty() || key(it).equals(key)).findFirst();
      if (existing.isEmpty()) {
        pom.insert(ours, theirs, previous(name, theirs, path.equals(STARTER)));
        pom.describe("added " + description);
        return;
      }
      theirs = existing.get();
    }
  }

  /**
   * Returns the element that a new one follows, or null if the new one comes first. The starter
   * comes last, because of two equally distant dependencies, Maven takes the first with its version
   * and its exclusions.
   */
  private static @Nullable Element previous(String name, Element parent, boolean isStarter) {
    Stream<Element> before = all(parent.getChildNodes());
    if (parent.getTagName().equals("project")) {
      before =
          before.takeWhile(each -> SECTIONS.indexOf(each.getTagName()) < SECTIONS.indexOf(name));
    } else if (!isStarter && !name.equals("plugins")) {
      return null;
    }
    return before.reduce((first, second) -> second).orElse(null);
  }

  /** Returns what distinguishes an entry from its siblings of the same name. */
  private static String key(Element element) {
    return Versions.isFolder(element)
        ? "latchkey"
        : Stream.of("id", "groupId", "artifactId")
            .flatMap(name -> text(element, name).stream())
            .collect(joining(":"));
  }

  private Element entry(String path) {
    return at(lines, path).findFirst().orElseThrow();
  }
}
