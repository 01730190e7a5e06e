package dev.latchkey.command.internal.addto;

import static dev.latchkey.command.internal.addto.Pom.text;

import dev.latchkey.LatchkeyException;
import eu.maveniverse.domtrip.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The POMs of a Maven build: the top POM, its modules, and their parents in its directory.
 *
 * @param named the POM in the directory that the user has named
 */
record Reactor(Pom top, Pom named, List<Pom> all) {

  static Reactor read(Path top, Path named) throws IOException {
    Map<Path, Pom> poms = new LinkedHashMap<>();
    Pom first = read(pomAt(top), top, poms);
    requireNoBuildAbove(first);
    return new Reactor(first, read(pomAt(named), top, poms), List.copyOf(poms.values()));
  }

  private static Pom read(Path file, Path top, Map<Path, Pom> poms) throws IOException {
    Pom pom = poms.get(file.toRealPath());
    if (pom == null) {
      pom = Pom.read(file);
      poms.put(file.toRealPath(), pom);
      for (Path module : modules(pom)) {
        read(module, top, poms);
      }
      Path parent = parentFile(pom);
      Optional<Element> name = pom.at("parent").findFirst();
      if (name.isPresent()
          && !file.equals(pomAt(top))
          && parent.startsWith(pomAt(top).getParent())
          && Files.isRegularFile(parent)
          && isNamedBy(name.get(), Pom.read(parent))) {
        read(parent, top, poms);
      }
    }
    return pom;
  }

  /** Maven would look for the folder of Latchkey in the directory of that larger build. */
  private static void requireNoBuildAbove(Pom top) throws IOException {
    Path parent = parentFile(top);
    if (Files.isRegularFile(parent) && modules(Pom.read(parent)).contains(top.path())) {
      throw new LatchkeyException(
          "%s is a module of %s, but the script has taken it for the top POM"
              .formatted(top, parent),
          "Delete the module's folder .mvn/latchkey, and run this script for %s."
              .formatted(parent.getParent()));
    }
  }

  private static List<Path> modules(Pom pom) {
    return Stream.of("modules/module", "profiles/profile/modules/module")
        .flatMap(pom::at)
        .map(each -> pomAt(pom, each.textContentTrimmed()))
        .filter(Files::isRegularFile)
        .toList();
  }

  private static Path parentFile(Pom pom) {
    return pomAt(pom, pom.first("parent/relativePath").orElse(".."));
  }

  private static Path pomAt(Pom origin, String relative) {
    return pomAt(origin.path().resolveSibling(relative.replace('\\', '/')));
  }

  private static Path pomAt(Path path) {
    return (Files.isDirectory(path) ? path.resolve("pom.xml") : path).toAbsolutePath().normalize();
  }

  /**
   * Returns the relative path from the named module to the top POM's directory, if the module needs
   * an address of its own for the folder: it does not inherit from the top POM, or Maven takes a
   * nearer {@code .mvn} for the root. A parent never gets one, since Maven would resolve the path
   * from each child's directory, miss the folder, and ask public repositories.
   */
  Optional<String> wayToTop() {
    Path root = top.path().resolveSibling("");
    Path own = named.path().resolveSibling("");
    boolean isHidden =
        Stream.iterate(own, it -> it != null && !it.equals(root), Path::getParent)
            .anyMatch(it -> Files.isDirectory(it.resolve(".mvn")));
    return !isParent(named) && (isHidden || !lineage(named).contains(top))
        ? Optional.of(own.relativize(root).toString().replace('\\', '/'))
        : Optional.empty();
  }

  static boolean isParent(Pom pom) {
    return pom.first("packaging").orElse("").equals("pom");
  }

  /** Returns a POM and then its parents, as far as they belong to this build. */
  List<Pom> lineage(Pom pom) {
    List<Pom> lineage = new ArrayList<>(List.of(pom));
    for (int i = 0; i < lineage.size(); i++) {
      lineage
          .get(i)
          .at("parent")
          .flatMap(parent -> all.stream().filter(each -> isNamedBy(parent, each)))
          .filter(each -> !lineage.contains(each))
          .findFirst()
          .ifPresent(lineage::add);
    }
    return lineage;
  }

  /** With another version, Maven takes the parent from a repository. */
  private static boolean isNamedBy(Element parent, Pom pom) {
    return text(parent, "artifactId").equals(pom.first("artifactId"))
        && Stream.of("groupId", "version")
            .allMatch(
                name -> {
                  String wanted = text(parent, name).orElse("");
                  String actual = pom.first(name).or(() -> pom.first("parent/" + name)).orElse("");
                  return wanted.equals(actual) || (wanted + actual).matches(".*[$\\[(].*");
                });
  }
}
