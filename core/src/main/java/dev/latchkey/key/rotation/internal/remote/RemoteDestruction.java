package dev.latchkey.key.rotation.internal.remote;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeysetStatus.OpenDestruction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Destroys keys in the KMS, also for a second time if a restore of the KMS has recreated them. */
final class RemoteDestruction {

  private static final Logger logger = LoggerFactory.getLogger(RemoteDestruction.class);

  private final Kms kms;
  private volatile Map<Long, OpenDestruction> reopened = Map.of();

  RemoteDestruction(Kms kms) {
    this.kms = kms;
  }

  /**
   * Destroys a key, and checks that the KMS no longer lists it.
   *
   * @param needed the keys that an instance may still sign with
   * @throws OperatorNeededException if an operator must do a part of it, or it has to wait
   */
  Erased destroy(SigningKey key, List<SigningKey> needed, boolean onTrust) {
    Erased erased = kms.keys().destroy(kms.keyset(), key, needed, onTrust);
    if (kms.lists(key)) {
      throw new StoreUnavailableException(
          "The KMS still lists %s, although it reported its destruction".formatted(key),
          "Try again, and check the log of the KMS.");
    }
    return erased;
  }

  /** Destroys the keys again that have a receipt, but exist. Never throws because of the KMS. */
  void follow(KeysetSnapshot held, Inventory inventory, List<SigningKey> needed) {
    Map<Long, OpenDestruction> open = new HashMap<>();
    held.destroyedInKms()
        .forEach(
            (id, key) -> {
              if (held.metadata().isErased(id) && inventory.find(key).isPresent()) {
                destroyAgain(id, key, needed, open);
              }
            });
    reopened = open;
  }

  private void destroyAgain(
      long id, SigningKey key, List<SigningKey> needed, Map<Long, OpenDestruction> open) {
    try {
      Erased erased = destroy(key, needed, false);
      logger.warn(
          "Keyset {}: destroyed key {} existed again in the KMS, and was destroyed again. {}",
          kms.keyset().name(),
          id,
          String.join(" ", erased.evidence()));
    } catch (LatchkeyException ex) {
      open.put(
          id,
          new OpenDestruction(
              "it exists again in the KMS, as after a restore from backup; " + ex.getMessage(),
              ex.action(),
              ex instanceof OperatorNeededException operator ? operator.commands() : List.of()));
    }
  }

  Map<Long, OpenDestruction> reopened() {
    return reopened;
  }
}
