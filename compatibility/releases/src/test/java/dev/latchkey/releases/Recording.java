package dev.latchkey.releases;

import dev.latchkey.releases.stores.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What a release stored in one kind of store. All keys and secrets in it are test data. */
record Recording(String release, String kind) {

  /** By default, an instance looks for unfinished jobs only after ten seconds. */
  static final Map<String, Object> RESUME_JOBS_SOON = Map.of("latchkey.refresh.interval", "2s");

  static final Path ROOT = Path.of("recorded");

  /** The recordings of all releases, or of {@code -Drelease}, whose kind matches an expression. */
  static List<Recording> of(String kinds) throws IOException {
    try (Stream<Path> files = Files.walk(ROOT, 2)) {
      return files
          .sorted()
          .filter(file -> file.getNameCount() == 3 && file.getName(2).toString().matches(kinds))
          .map(file -> new Recording(file.getName(1).toString(), file.getName(2).toString()))
          .filter(each -> each.release.equals(System.getProperty("release", each.release)))
          .toList();
    }
  }

  Store load(Path work) throws Exception {
    Store store = Store.of(kind, release, work);
    store.load(ROOT.resolve(release).resolve(kind));
    return store;
  }

  Path file(String name) {
    return ROOT.resolve(release).resolve(kind).resolve(name);
  }

  List<String> lines(String name) throws IOException {
    return Files.readAllLines(file(name));
  }

  @Override
  public String toString() {
    return release + "/" + kind;
  }
}
