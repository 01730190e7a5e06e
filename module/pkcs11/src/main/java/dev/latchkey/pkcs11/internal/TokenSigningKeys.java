package dev.latchkey.pkcs11.internal;

import static java.util.Comparator.comparingInt;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.DurationText;
import dev.latchkey.internal.TimedCalls;
import dev.latchkey.internal.problem.Outage;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.SigningKeys;
import java.security.PublicKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Signing keys in a PKCS#11 token, with labels such as {@code latchkey.shop.tokens:sign.3.9f2c}.
 * The colon keeps them apart from key-encryption keys, and is part of the stored names.
 */
final class TokenSigningKeys implements SigningKeys {

  private static final Logger logger = LoggerFactory.getLogger(TokenSigningKeys.class);

  private static final Pattern NUMBER = Pattern.compile(":sign\\.([0-9]{1,9})\\.");

  private static final Duration TO_SIGN = Duration.ofSeconds(5);
  private static final Duration TO_LIST = Duration.ofSeconds(20);
  private static final Duration TO_GENERATE = Duration.ofMinutes(2);

  /** How many searches and changes run at a time. They do not wait behind signatures. */
  private static final int OTHER_CALLS = 4;

  private static final List<String> COPIES =
      List.of(
          "backups and replicas of the HSM",
          "a private key whose certificate was deleted by hand, which Java does not show");

  private final TokenKeyPairs pairs;
  private final Function<KeysetId, String> labels;
  private final Clock clock;
  private final TimedCalls signatures;
  private final TimedCalls others = TimedCalls.atMost(OTHER_CALLS, "latchkey-hsm");
  private final Map<KeysetId, NewKeyPairs> newKeys = new ConcurrentHashMap<>();

  /**
   * @param labels what the labels of a keyset begin with
   */
  TokenSigningKeys(TokenKeyPairs pairs, Function<KeysetId, String> labels, Clock clock) {
    this.pairs = pairs;
    this.labels = labels;
    this.clock = clock;
    this.signatures =
        TimedCalls.atMost(pairs.settings().maxConcurrentSignatures(), "latchkey-hsm-sign");
  }

  /** Java's provider has no Ed25519. */
  @Override
  public boolean supports(SigningAlgorithm algorithm) {
    return algorithm != SigningAlgorithm.ED25519;
  }

  @Override
  public SigningKey create(KeysetId keyset, SigningAlgorithm algorithm) {
    int last = all(keyset).stream().mapToInt(TokenSigningKeys::number).max().orElse(0);
    String random = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    String label = prefix(keyset) + (last + 1) + "." + random;
    try {
      return call(others, TO_GENERATE, () -> newKeys(keyset).create(label, algorithm));
    } catch (StoreUnavailableException ex) {
      List<Listed> ignored = all(keyset); // fails in an outage
      throw new LatchkeyException(
          "The HSM does not generate a key for %s of keyset %s: %s"
              .formatted(algorithm, keyset, Ckr.of(ex)),
          "Check that the token supports the algorithm, has room, and lets its user store key pairs"
              + " and certificates.",
          ex);
    }
  }

  @Override
  public void abandonIncomplete(KeysetId keyset) {
    newKeys(keyset).abandonIncomplete();
  }

  private NewKeyPairs newKeys(KeysetId keyset) {
    return newKeys.computeIfAbsent(keyset, it -> new NewKeyPairs(pairs, clock));
  }

  @Override
  public byte[] sign(KeysetId keyset, SigningKey key, byte[] message) {
    Optional<byte[]> signature =
        call(signatures, TO_SIGN, () -> pairs.sign(key.reference(), key.algorithm(), message));
    return signature.orElseThrow(
        () ->
            new LatchkeyException(
                "The HSM has no key " + key.reference(),
                "Check that %s is the right token. If the key is lost, Latchkey replaces it."
                    .formatted(pairs.settings())));
  }

  @Override
  public List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm) {
    List<Listed> all = all(keyset);
    Stream<Listed> incomplete =
        newKeys(keyset)
            .incomplete()
            .filter(
                key -> all.stream().noneMatch(each -> each.reference().equals(key.reference())));
    return Stream.concat(all.stream(), incomplete)
        .filter(each -> fits(each.publicKey(), algorithm))
        .toList();
  }

  private List<Listed> all(KeysetId keyset) {
    return call(others, TO_LIST, () -> pairs.list(prefix(keyset))).stream()
        .sorted(comparingInt(TokenSigningKeys::number).thenComparing(Listed::reference))
        .toList();
  }

  private String prefix(KeysetId keyset) {
    return labels.apply(keyset) + ":sign.";
  }

  private static int number(Listed key) {
    Matcher number = NUMBER.matcher(key.reference());
    return number.find() ? Integer.parseInt(number.group(1)) : 0;
  }

  private static boolean fits(@Nullable PublicKey key, SigningAlgorithm algorithm) {
    if (key instanceof ECPublicKey ec) {
      return ec.getParams().getCurve().getField().getFieldSize() == algorithm.keySize();
    }
    return key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() == algorithm.keySize();
  }

  @Override
  public Erased destroy(KeysetId keyset, SigningKey key, List<SigningKey> needed) {
    List<Listed> all = all(keyset);
    Listed found = all.stream().filter(each -> each.is(key)).findFirst().orElse(null);
    if (found == null) {
      if (all.isEmpty() && !needed.isEmpty()) {
        throw new LatchkeyException(
            "The HSM has no signing key of keyset %s, so it does not prove that %s was deleted"
                .formatted(keyset, key),
            "Check that %s is the right token (latchkey.kms.pkcs11.*)."
                .formatted(pairs.settings()));
      }
      return new Erased(
          List.of(
              "The HSM no longer has the key %s. Whether it could be exported is unknown."
                  .formatted(key)),
          COPIES);
    }
    discard(keyset, key);
    if (all(keyset).stream().anyMatch(each -> each.is(key))) {
      throw new OperatorNeededException(
          "Key %s must be deleted, which the HSM does not let the application do".formatted(key),
          pairs.settings().commandsToDeletePair(key.reference()));
    }
    String protection =
        found.exportable() == null
            ? "It was sensitive and not extractable."
            : "It could be exported, so copies may exist.";
    return new Erased(
        List.of(
            "Key %s was deleted, and the HSM no longer lists it. %s".formatted(key, protection)),
        COPIES);
  }

  /** Tries to remove a key. A key that remains is listed again. */
  @Override
  public void discard(KeysetId keyset, SigningKey key) {
    try {
      call(
          others,
          TO_LIST,
          () -> {
            pairs.delete(key.reference());
            return key;
          });
    } catch (StoreUnavailableException ex) {
      logger.warn("Could not delete key {} in the HSM: {}", key, Ckr.of(ex));
    }
  }

  /** A call into a PKCS#11 library has no deadline, and cannot be interrupted. */
  static <T> T call(TimedCalls calls, Duration deadline, Supplier<T> call) {
    try {
      return calls.within(deadline, call::get);
    } catch (TimeoutException ex) {
      throw new StoreUnavailableException(
          Outage.unavailable("The HSM", "no response within " + DurationText.of(deadline)).text(),
          "Check the device, and the connection to it.");
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      throw new StoreUnavailableException(
          "A call to the HSM was interrupted",
          "Try again, unless the application is shutting down.",
          ex);
    } catch (ExecutionException ex) {
      throw ex.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException(ex.getCause());
    }
  }
}
