package dev.latchkey.proof.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.latchkey.backup.internal.BackupWriter;
import dev.latchkey.backup.internal.Recovery;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import dev.latchkey.memory.internal.MemorySecretSource;
import dev.latchkey.store.Backend;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The files of the action {@code backup}. While no status reports the last one as lacking a key,
 * its recovery has the key of every row.
 */
final class BackupFiles {

  private final Path directory;
  private final Database database;
  private final Consumer<Outcome> reached;
  private int written;
  private Map<String, KeysetSnapshot> recovered = Map.of();

  BackupFiles(Path directory, Database database, Consumer<Outcome> reached) {
    this.directory = directory;
    this.database = database;
    this.reached = reached;
  }

  /** Creates the key pair, and returns the property that names it. */
  String generateKeys() throws IOException {
    Recovery.generateKeys(directory.resolve("private"), directory.resolve("public"));
    return "latchkey.backup.public-key=file:" + directory.resolve("public");
  }

  /** Backs up what the store has, even after a rollback, and recovers it into an empty store. */
  void backUp(Instance instance) {
    if (instance.isCutOff()) {
      return;
    }
    written++;
    assertThat(BackupWriter.write(lastFile(), instance.context()).attention()).isEmpty();
    Backend empty =
        new Backend(
            "test",
            false,
            new MemoryKeysetStore(Clock.systemUTC()),
            new MemoryKeyEncryptionKeys(),
            new MemorySecretSource());
    recoverInto(empty);
    KeysetRepository keysets = new KeysetRepository(empty.keysets(), empty.keyEncryptionKeys());
    recovered =
        Column.KEYSETS.stream()
            .collect(
                Collectors.toMap(
                    name -> name,
                    name ->
                        keysets
                            .load(new KeysetId(Instance.OWNER, name), null)
                            .orElseThrow()
                            .snapshot()));
  }

  /** An instance that has not read the store since a rollback cannot know what a backup has. */
  void check(Fleet fleet, Checks checks) {
    if (fleet.isRolledBack() || fleet.all().stream().anyMatch(Instance::isCutOff)) {
      return;
    }
    recovered.forEach(
        (keyset, keys) -> {
          List<Long> lost =
              checks.neededKeys(keyset).stream()
                  .filter(
                      key ->
                          keys.metadata().state(key).orElse(KeyState.DESTROYED)
                              == KeyState.DESTROYED)
                  .toList();
          if (fleet.all().stream()
              .noneMatch(it -> it.lacksBackup(keyset) || it.saysDoNotRestart(keyset))) {
            assertThat(lost)
                .as("keys of rows that the current backup of %s lacks", keyset)
                .isEmpty();
            reached.accept(Outcome.BACKUP_CURRENT);
          } else if (!lost.isEmpty()) {
            reached.accept(Outcome.BACKUP_LACKED_ROWS);
          }
        });
  }

  /**
   * Loses the keysets and both instances. A backup is written first only if a status asks for it.
   */
  void recover(Fleet fleet) {
    fleet.finishJobs();
    fleet.refreshAll();
    fleet.finishJobs();
    Instance first = fleet.get(0);
    if (fleet.all().stream().anyMatch(it -> Column.KEYSETS.stream().anyMatch(it::lacksBackup))) {
      backUp(first);
    }
    fleet.get(1).kill();
    database.deleteKeysets();
    recoverInto(first.context().getBean(Backend.class));
    first.kill();
    fleet.all().forEach(each -> fleet.replace(each, Fleet.ALL_TABLES));
    reached.accept(Outcome.RECOVERED);
  }

  private void recoverInto(Backend store) {
    try {
      Recovery.open(lastFile(), directory.resolve("private"))
          .plan(store, store.secrets())
          .apply(false);
    } catch (IOException ex) {
      throw new UncheckedIOException(ex);
    }
  }

  private Path lastFile() {
    return directory.resolve(written + ".backup");
  }
}
