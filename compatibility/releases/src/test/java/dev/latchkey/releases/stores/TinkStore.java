package dev.latchkey.releases.stores;

import java.nio.file.Path;
import java.util.Map;

/** A database whose keysets are envelopes of {@code TinkKms}. */
record TinkStore(DatabaseStore database) implements Store {

  @Override
  public Map<String, String> properties() {
    return database.with(Map.of("latchkey.kms.type", "fixed"));
  }

  @Override
  public void save(Path recording) throws Exception {
    database.save(recording);
  }

  @Override
  public void load(Path recording) throws Exception {
    database.load(recording);
  }
}
