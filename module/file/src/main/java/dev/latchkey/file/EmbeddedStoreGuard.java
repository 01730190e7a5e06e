package dev.latchkey.file;

import dev.latchkey.file.internal.Host;
import dev.latchkey.file.internal.StoreLocation;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.property.internal.StoreChoice;
import dev.latchkey.store.Connection;
import dev.latchkey.store.internal.disk.Disks;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.springframework.core.env.Environment;

/**
 * Reports an embedded store, or a key that Latchkey created for it, on a disk that does not last.
 * Unlike a key file, a store that an image supplies is judged too: each rotation changes it.
 */
record EmbeddedStoreGuard(List<Problem> problems) implements Connection, ProblemSource {

  /** Some containers, such as those of LXC, keep their disk, which only their operator knows. */
  private static final String DISK_LASTS = "disk-lasts";

  static EmbeddedStoreGuard of(StoreLocation store, Disks disks, Host host) {
    Path lasts = store.directory().resolve(DISK_LASTS);
    if (Files.exists(lasts)) {
      return new EmbeddedStoreGuard(List.of());
    }
    Path key = store.key();
    boolean losesKey = (store.isKeyNew() || KeyFileGuard.isMarked(key)) && disks.discard(key);
    if (losesKey && store.isKeyNew()) {
      KeyFileGuard.mark(key);
    }
    Rescue rescue = new Rescue(disks, host);
    if (disks.discard(store.directory())) {
      List<Path> files = losesKey ? List.of(store.file(), key) : List.of(store.file());
      return new EmbeddedStoreGuard(List.of(rescue.ofStore(store.directory(), files, lasts)));
    }
    return new EmbeddedStoreGuard(losesKey ? List.of(rescue.ofKey(key)) : List.of());
  }

  /** Whether the store is meant to be lost: in a preview or a drill. */
  static boolean isThrowaway(Path configured, Environment environment) {
    StoreChoice store = StoreChoice.in(environment);
    boolean isDrill = // its options turn off the server and the KMS of production
        store.namesVault() && !StoreChoice.hasVault(environment) && store.kms().equals("file");
    return Disks.isThrowaway(configured) || isDrill;
  }

  @Override
  public void close() {}
}
