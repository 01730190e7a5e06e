package dev.latchkey.key.envelope.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.KmsClient;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.Causes;
import dev.latchkey.key.internal.AccessesKeyMaterial;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One key behind a client of Tink. Those report every failure as a {@link
 * GeneralSecurityException}, which to Latchkey means a damaged document. Here, a failure is an
 * outage unless it is known to be a rejected ciphertext.
 */
@AccessesKeyMaterial
final class KmsClientKey {

  private static final Logger logger = LoggerFactory.getLogger(KmsClientKey.class);

  private static final String PROBE = "latchkey probe";

  /**
   * The exceptions with which AWS KMS rejects a request. They are names, since Latchkey depends on
   * no client.
   */
  private static final Set<String> REJECTING_TYPES =
      Set.of("InvalidCiphertextException", "IncorrectKeyException");

  /**
   * The status in Google's response, and the words of Vault's. Google's exception types do not
   * count: over HTTP, a disabled key is an InvalidArgumentException, too.
   */
  private static final List<Pattern> REJECTING_TEXTS =
      List.of(
          Pattern.compile(
              "(?s)^(?!.*FAILED_PRECONDITION)(?=.*INVALID_ARGUMENT)(?=.*(?i:(?<!:)decrypt|ciphertext))"),
          Pattern.compile("message authentication failed|invalid ciphertext"));

  /** Over HTTP, the message names the method, whichever of its arguments is invalid. */
  private static final Pattern INVALID_REQUEST =
      Pattern.compile("(?s)^(?!.*FAILED_PRECONDITION).*:decrypt\\b.*INVALID_ARGUMENT");

  /** The request or the response was changed on its way. */
  private static final Pattern IN_TRANSIT = Pattern.compile("(?i)checksum|crc32c");

  private static final Pattern STATUS =
      Pattern.compile(
          "\\b(FAILED_PRECONDITION|PERMISSION_DENIED|NOT_FOUND|RESOURCE_EXHAUSTED|INVALID_ARGUMENT"
              + "|DEADLINE_EXCEEDED|UNAUTHENTICATED|UNAVAILABLE|INTERNAL)\\b");

  /** Failures that another attempt would meet again. */
  private static final Pattern LASTING =
      Pattern.compile(
          "FAILED_PRECONDITION|PERMISSION_DENIED|NOT_FOUND|INVALID_ARGUMENT|UNAUTHENTICATED");

  private final KmsCalls calls;
  private final String uri;
  private final List<Duration> startupDelays;

  /** Startup is over for a key once it has decrypted. From then on, a later refresh retries. */
  private volatile boolean hasWorked;

  /**
   * @param startupDelays the waits between the attempts of a request at startup
   */
  KmsClientKey(KmsCalls calls, String uri, List<Duration> startupDelays) {
    this.calls = calls;
    this.uri = uri;
    this.startupDelays = startupDelays;
  }

  String uri() {
    return uri;
  }

  /** Encrypts, and decrypts again: permissions for the two may differ. */
  byte[] encryptVerified(byte[] plaintext, byte[] associatedData) {
    requireSupported();
    String attempt = "encrypt";
    try {
      byte[] ciphertext = send(key -> key.encrypt(plaintext, associatedData));
      attempt = "decrypt";
      byte[] decrypted = decrypted(ciphertext, associatedData);
      boolean isSame = MessageDigest.isEqual(decrypted, plaintext);
      Arrays.fill(decrypted, (byte) 0);
      if (!isSame) {
        throw new GeneralSecurityException(
            "the KMS does not return the plaintext that it encrypted");
      }
      return ciphertext;
    } catch (GeneralSecurityException | RuntimeException ex) {
      throw unavailable(attempt, ex);
    }
  }

  /**
   * @throws GeneralSecurityException only if the KMS rejects this ciphertext
   */
  byte[] decrypt(byte[] ciphertext, byte[] associatedData) throws GeneralSecurityException {
    requireSupported();
    for (boolean works = false; ; works = true) {
      try {
        return decrypted(ciphertext, associatedData);
      } catch (GeneralSecurityException | RuntimeException ex) {
        if (isRejection(ex) || (works && givesNoReason(ex))) {
          throw new GeneralSecurityException(
              "KMS key %s rejects the ciphertext".formatted(uri), ex);
        }
        if (!givesNoReason(ex)) {
          throw unavailable("decrypt", ex);
        }
        requireWorking();
      }
    }
  }

  void requireWorking() {
    byte[] ignored = encryptVerified(PROBE.getBytes(UTF_8), PROBE.getBytes(UTF_8));
  }

  boolean works() {
    try {
      requireWorking();
      return true;
    } catch (StoreUnavailableException ex) {
      return false;
    }
  }

  private static boolean isRejection(Exception failure) {
    return !isInTransit(failure)
        && Causes.of(failure)
            .anyMatch(
                each ->
                    REJECTING_TYPES.contains(each.getClass().getSimpleName())
                        || REJECTING_TEXTS.stream().anyMatch(text -> says(each, text)));
  }

  /**
   * Whether a failure states no reason. Such a failure counts as a rejection only if it recurs
   * after the key has worked for another text.
   */
  private static boolean givesNoReason(Exception failure) {
    return !isInTransit(failure)
        && (Causes.of(failure).allMatch(GeneralSecurityException.class::isInstance)
            || Causes.of(failure).anyMatch(each -> says(each, INVALID_REQUEST)));
  }

  private static boolean isInTransit(Exception failure) {
    return Causes.of(failure).anyMatch(each -> says(each, IN_TRANSIT));
  }

  private static boolean says(Throwable failure, Pattern text) {
    return text.matcher(String.valueOf(failure.getMessage())).find();
  }

  private byte[] decrypted(byte[] ciphertext, byte[] associatedData)
      throws GeneralSecurityException {
    byte[] plaintext = send(key -> key.decrypt(ciphertext, associatedData));
    hasWorked = true;
    return plaintext;
  }

  private byte[] send(KmsCalls.Call call) throws GeneralSecurityException {
    for (int attempt = 0; ; attempt++) {
      try {
        return calls.send(uri, call);
      } catch (GeneralSecurityException ex) {
        if (hasWorked || attempt == startupDelays.size() || !isTemporary(ex)) {
          throw ex;
        }
        logger.warn(
            "KMS key {} is not available yet (attempt {}): {}", uri, attempt + 1, reason(ex));
        try {
          Thread.sleep(startupDelays.get(attempt).toMillis());
        } catch (InterruptedException interrupted) {
          Thread.currentThread().interrupt();
          throw ex;
        }
      }
    }
  }

  private static boolean isTemporary(Exception failure) {
    return isInTransit(failure)
        || !(isRejection(failure)
            || givesNoReason(failure)
            || Causes.of(failure).anyMatch(each -> says(each, LASTING)));
  }

  private void requireSupported() {
    KmsClient client = calls.client();
    if (!client.doesSupport(uri)) {
      throw new LatchkeyException(
          "%s does not support the key URI %s".formatted(client.getClass().getSimpleName(), uri),
          "Correct the URI, or pass a client for that KMS that is not bound to another key.");
    }
  }

  private static String reason(Exception failure) {
    List<Throwable> causes = Causes.of(failure).toList();
    return causes.stream()
        .flatMap(each -> STATUS.matcher(String.valueOf(each.getMessage())).results())
        .map(MatchResult::group)
        .findFirst()
        .orElse(causes.getLast().getClass().getSimpleName());
  }

  private StoreUnavailableException unavailable(String attempt, Exception failure) {
    return new StoreUnavailableException(
        "Cannot %s with KMS key %s: %s".formatted(attempt, uri, reason(failure)),
        "Check that the KMS is reachable, that the key exists and its versions are enabled, and"
            + " that the application may encrypt and decrypt with it.",
        failure);
  }
}
