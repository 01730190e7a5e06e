package dev.latchkey.releases.stores;

import dev.latchkey.test.internal.software.SoftHsm;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** A database whose keysets are envelopes of a SoftHSM token. */
final class HsmStore implements Store {

  private final DatabaseStore database;
  private final SoftHsm hsm = SoftHsm.create();
  private final Path tokens = hsm.library().resolveSibling("tokens");

  HsmStore(DatabaseStore database) {
    this.database = database;
  }

  @Override
  public Map<String, String> properties() {
    return database.with(
        Map.of(
            "latchkey.kms.type", "pkcs11",
            "latchkey.kms.pkcs11.library", hsm.library().toString(),
            "latchkey.kms.pkcs11.pin-file", hsm.pinFile().toString()));
  }

  @Override
  public void save(Path recording) throws Exception {
    database.save(recording);
    try (Stream<Path> files = Files.walk(tokens)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".object")).toList()) {
        Path token = Files.createDirectories(recording.resolve("token"));
        Files.copy(file, token.resolve(file.getFileName()));
      }
    }
  }

  @Override
  public void load(Path recording) throws Exception {
    database.load(recording);
    FileSystemUtils.deleteRecursively(tokens);
    PrivateFiles.copy(recording.resolve("token"), tokens.resolve("recorded"));
  }
}
