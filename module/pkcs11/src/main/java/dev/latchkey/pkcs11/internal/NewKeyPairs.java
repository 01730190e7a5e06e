package dev.latchkey.pkcs11.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Outage;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.SigningKeys.Listed;
import dev.latchkey.pkcs11.internal.TokenKeyPairs.Generated;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the key pairs of one keyset, in two steps: the token generates the pair, and then stores
 * its certificate. Java can neither find nor delete a private key without a certificate. If the
 * second step fails, the next attempt therefore repeats only that step.
 */
final class NewKeyPairs {

  private static final Logger logger = LoggerFactory.getLogger(NewKeyPairs.class);

  private final TokenKeyPairs pairs;
  private final Clock clock;
  private final Map<SigningAlgorithm, Generated> incomplete = new ConcurrentHashMap<>();

  NewKeyPairs(TokenKeyPairs pairs, Clock clock) {
    this.pairs = pairs;
    this.clock = clock;
  }

  /** Completes the key of an earlier attempt, or else creates a key with a label. */
  SigningKey create(String label, SigningAlgorithm algorithm) {
    Generated earlier = incomplete.remove(algorithm);
    return Optional.ofNullable(earlier)
        .flatMap(key -> complete(key, algorithm))
        .or(() -> complete(pairs.generate(label, algorithm, clock.instant()), algorithm))
        .orElseThrow(
            () ->
                new StoreUnavailableException(
                    Outage.unavailable("The HSM", "it lost the handle of the new key " + label)
                        .text(),
                    "Check the connection to the device."));
  }

  private Optional<SigningKey> complete(Generated key, SigningAlgorithm algorithm) {
    try {
      if (!pairs.certify(key)) {
        abandon(key);
        return Optional.empty();
      }
    } catch (LatchkeyException ex) {
      incomplete.put(algorithm, key);
      throw new LatchkeyException(
          "The HSM does not store the certificate of key %s: %s".formatted(key.label(), Ckr.of(ex)),
          ("Check that the token has room, and lets its user store certificates. This instance then"
                  + " completes the key. If the instance stops before that, delete the private key: `%s`.")
              .formatted(pairs.settings().commandToDeletePrivateKey(key.label())),
          ex);
    }
    if (Thread.currentThread().isInterrupted()) {
      incomplete.put(
          algorithm, key); // the caller has stopped waiting, so the next one gets the key
    }
    return Optional.of(new SigningKey(key.label(), algorithm, key.publicKey()));
  }

  /** The keys that wait for their certificates. */
  Stream<Listed> incomplete() {
    return incomplete.values().stream()
        .map(
            key ->
                new Listed(key.label(), key.publicKey(), key.at(), "It has no certificate.", null));
  }

  void abandonIncomplete() {
    incomplete.values().forEach(this::abandon);
    incomplete.clear();
  }

  private void abandon(Generated key) {
    logger.warn(
        "The private key of {} may remain in the HSM, unused. Delete it: {}",
        key.label(),
        pairs.settings().commandToDeletePrivateKey(key.label()));
  }
}
