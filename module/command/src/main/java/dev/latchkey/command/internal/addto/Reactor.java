package dev.latchkey.command.internal.addto;

import static dev.latchkey.command.internal.build.PomXml.at;
import static dev.latchkey.command.internal.build.PomXml.text;

import dev.latchkey.LatchkeyException;
import dev.latchkey.command.internal.build.PomXml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.w3c.dom.Element;

/**
 * The POMs of a Maven build.
 *
 * @param named the POM in the directory that the user has named
 */
record Reactor(Pom top, Pom named, List<Pom> all) {

  static Reactor read(Path top, Path named) throws IOException {
    Map<Path, Pom> poms = new LinkedHashMap<>();
    Pom first = read(pomAt(top), poms);
    requireNoBuildAbove(first, top);
    return new Reactor(first, read(pomAt(named), poms), List.copyOf(poms.values()));
  }

  private static Pom read(Path file, Map<Path, Pom> poms) throws IOException {
    Pom pom = poms.get(file.toRealPath());
    if (pom == null) {
      pom = Pom.read(file);
      poms.put(file.toRealPath(), pom);
      for (Path module : modules(pom, file)) {
        read(module, poms);
      }
    }
    return pom;
  }

  /** Maven would look for the folder of Latchkey in the directory of that larger build. */
  private static void requireNoBuildAbove(Pom top, Path directory) throws IOException {
    String relative = first(top, "parent/relativePath").orElse("..");
    Path parent = pomAt(directory.resolve(relative));
    if (Files.isRegularFile(parent)
        && modules(Pom.read(parent), parent).contains(pomAt(directory))) {
      throw new LatchkeyException(
          "%s is a module of %s, but the script has taken it for the top POM"
              .formatted(top, parent),
          "Delete the module's folder .mvn/latchkey, and run this script for %s."
              .formatted(parent.getParent()));
    }
  }

  private static List<Path> modules(Pom pom, Path file) {
    return Stream.of("modules/module", "profiles/profile/modules/module")
        .flatMap(path -> at(pom.project(), path))
        .map(each -> pomAt(file.resolveSibling(each.getTextContent().strip().replace('\\', '/'))))
        .filter(Files::isRegularFile)
        .toList();
  }

  private static Path pomAt(Path path) {
    return (Files.isDirectory(path) ? path.resolve("pom.xml") : path).normalize();
  }

  /** Returns a POM and then its parents, as far as they belong to this build. */
  List<Pom> lineage(Pom pom) {
    List<Pom> lineage = new ArrayList<>(List.of(pom));
    for (int i = 0; i < lineage.size(); i++) {
      PomXml.children(lineage.get(i).project(), "parent")
          .flatMap(parent -> all.stream().filter(each -> isNamedBy(parent, each)))
          .filter(each -> !lineage.contains(each))
          .findFirst()
          .ifPresent(lineage::add);
    }
    return lineage;
  }

  /** With another version, Maven takes the parent from a repository. */
  private static boolean isNamedBy(Element parent, Pom pom) {
    return text(parent, "artifactId").equals(first(pom, "artifactId"))
        && Stream.of("groupId", "version")
            .allMatch(
                name -> {
                  String wanted = text(parent, name).orElse("");
                  String actual =
                      first(pom, name).or(() -> first(pom, "parent/" + name)).orElse("");
                  return wanted.equals(actual) || (wanted + actual).matches(".*[$\\[(].*");
                });
  }

  static Optional<String> first(Pom pom, String path) {
    return at(pom.project(), path).map(each -> each.getTextContent().strip()).findFirst();
  }
}
