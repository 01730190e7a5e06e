package dev.latchkey.releases.stores;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The embedded store and its key. */
record EmbeddedStore(Path work) implements Store {

  @Override
  public Map<String, String> properties() {
    return Map.of(
        "latchkey.store.type", "file",
        "latchkey.store.file.directory", work.resolve("store").toString(),
        "latchkey.store.file.key", work.resolve("store.key").toString());
  }

  @Override
  public void save(Path recording) throws IOException {
    Files.copy(
        work.resolve("store/store"),
        Files.createDirectory(recording.resolve("store")).resolve("store"));
    Files.copy(work.resolve("store.key"), recording.resolve("store.key"));
  }

  @Override
  public void load(Path recording) throws IOException {
    PrivateFiles.copy(recording.resolve("store"), work.resolve("store"));
    PrivateFiles.copy(recording.resolve("store.key"), work.resolve("store.key"));
  }
}
