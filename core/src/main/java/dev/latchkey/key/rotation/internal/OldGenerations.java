package dev.latchkey.key.rotation.internal;

import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.document.Closing;
import dev.latchkey.key.document.internal.KeysetErasure;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * After a compromise, follows whether a document from before it could still be restored, in which
 * the compromised keys are good ones. An operator can make the key-encryption key refuse it.
 */
final class OldGenerations {

  private final FollowedKeyset keyset;
  private final KeysetWriter writer;
  private final KeysetErasure erasure;
  private volatile List<String> commands = List.of();
  private @Nullable Instant closed;
  private long restores;

  OldGenerations(FollowedKeyset keyset, KeysetWriter writer, KeysetErasure erasure) {
    this.keyset = keyset;
    this.writer = writer;
    this.erasure = erasure;
  }

  /** The commands for an operator, in order; empty if there is nothing to do. */
  List<String> commands() {
    return commands;
  }

  /**
   * Checks what an operator still has to do. Accesses the store only until all is done.
   *
   * @throws dev.latchkey.LatchkeyException if it cannot be determined
   */
  void follow() {
    update(() -> writer.write(editor -> {}));
  }

  /** Like {@link #follow()}, but leaves it to another instance to rewrap the document. */
  void look() {
    update(() -> {});
  }

  private void update(Runnable rewrap) {
    Instant compromised = lastCompromise();
    if (restores != keyset.metadata().restores()) {
      restores = keyset.metadata().restores();
      closed = null; // the backup may have restored older versions of the key-encryption key
    }
    if (compromised != null && compromised.equals(closed)) {
      return;
    }
    commands = compromised == null ? List.of() : left(compromised, rewrap);
    closed = commands.isEmpty() ? compromised : null;
  }

  private List<String> left(Instant compromised, Runnable rewrap) {
    Closing closing = erasure.closing(keyset.id(), compromised);
    if (closing.needsWrite()) {
      rewrap.run();
      closing = erasure.closing(keyset.id(), compromised);
    }
    if (closing.needsWrite()) {
      throw new StoreUnavailableException(
          "Keyset %s is still wrapped by the old version of its key-encryption key"
              .formatted(keyset.id()),
          "Do not raise the minimum version yet: a running instance rewraps it at its next refresh.");
    }
    return closing.commands();
  }

  /** When a key that still exists was marked last, or null. */
  private @Nullable Instant lastCompromise() {
    return keyset.metadata().keys().stream()
        .filter(key -> key.compromised() && key.state() != KeyState.DESTROYED)
        .flatMap(key -> Optional.ofNullable(key.times().get(KeyState.COMPROMISED)).stream())
        .max(Comparator.naturalOrder())
        .orElse(null);
  }
}
