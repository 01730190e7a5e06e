package dev.latchkey.key.envelope.internal;

import com.google.crypto.tink.KmsClient;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.OperatorNeededException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Key-encryption keys behind one of Tink's clients. Each URI counts as a key of one version.
 *
 * <p>Writing a keyset takes two requests to the KMS, and reading a changed keyset takes one. Each
 * instance also checks the key of each keyset that it owns every 55 minutes.
 */
public final class KmsClientKeys extends EnvelopeKeyEncryptionKeys {

  /** The type of the KMS in the header of a wrapped keyset. */
  static final String TYPE = "tink";

  /** A fence separates URIs by spaces. */
  private static final Pattern URI =
      Pattern.compile("[\\w+.-]+://(?:[^\\s{}]|\\{owner}|\\{keyset})++");

  private static final Duration DEADLINE = Duration.ofSeconds(15);

  /** A new instance may lack its credentials or its network for the first seconds. */
  private static final List<Duration> STARTUP_DELAYS =
      Stream.of(500, 1000, 2000, 4000).map(Duration::ofMillis).toList();

  private final KmsCalls calls;
  private final List<String> uris;
  private final Map<KeysetId, KmsClientDataKeys> keysets = new ConcurrentHashMap<>();

  /**
   * @param uris with placeholders; the first wraps, and all unwrap
   */
  public KmsClientKeys(KmsClient client, List<String> uris) {
    super(TYPE);
    for (String uri : uris) {
      if (!URI.matcher(uri).matches()) {
        throw new LatchkeyException(
            "Invalid URI of a KMS key '%s'".formatted(uri),
            "Write it as Tink does, such as gcp-kms://projects/..., without spaces, and with no"
                + " placeholders other than {owner} and {keyset}.");
      }
    }
    this.calls = new KmsCalls(client, DEADLINE);
    this.uris = List.copyOf(uris);
  }

  @Override
  protected KmsClientDataKeys dataKeys(KeysetId keyset) {
    return keysets.computeIfAbsent(
        keyset, it -> new KmsClientDataKeys(it, keysOf(it), this::isOfAKeyset));
  }

  private List<KmsClientKey> keysOf(KeysetId keyset) {
    return uris.stream()
        .map(uri -> uri.replace("{owner}", keyset.owner()).replace("{keyset}", keyset.name()))
        .distinct()
        .map(uri -> new KmsClientKey(calls, uri, STARTUP_DELAYS))
        .toList();
  }

  private boolean isOfAKeyset(String uri) {
    return keysets.values().stream().anyMatch(each -> each.configured(uri).isPresent());
  }

  /** Nothing to do: the request that wraps the first document fails if the key is missing. */
  @Override
  public void createIfAbsent(KeysetId keyset) {}

  @Override
  public Optional<KekVersion> newestVersion(KeysetId keyset) {
    return Optional.of(dataKeys(keyset).newest());
  }

  @Override
  public List<ErasureStep> stepsToFence(KeysetId keyset) {
    return List.of(
        new ErasureStep(
            "An operator creates another KMS key, and deploys the application with its URI first and the former URI after it.",
            List.of()));
  }

  @Override
  public List<ErasureStep> stepsToEnd(KeysetId keyset) {
    return List.of(
        new ErasureStep(
            "An operator deletes all versions of the former KMS key, and confirms that by sending \"destroy\" again with \"force\": true.",
            List.of()));
  }

  @Override
  protected void replace(KeysetId keyset, String key) {
    throw new OperatorNeededException(
        "KMS key %s wrapped the destroyed key of keyset %s, so the keyset needs another KMS key"
            .formatted(key, keyset),
        "Create one, and deploy the application with its URI first and the former URI after it.");
  }

  @Override
  protected String requireDeleted(KeysetId keyset, String key, boolean onTrust) {
    if (dataKeys(keyset).configured(key).filter(KmsClientKey::works).isPresent()) {
      throw new OperatorNeededException(
          "KMS key %s still works, and opens copies of documents that hold the destroyed key"
              .formatted(key),
          "Once no keyset of any application needs it, delete all its versions in the KMS.");
    }
    if (!onTrust) {
      throw new OperatorNeededException(
          "KMS key %s must be deleted, which Tink's client cannot verify".formatted(key),
          "Once the KMS has deleted all its versions, request the destruction again with"
              + " \"force\": true.");
    }
    return ("KMS key %s: reported as deleted, but not verified, since Tink's client shows no key"
            + " versions and cannot prove a deletion.")
        .formatted(key);
  }

  @Override
  protected List<String> copies() {
    return List.of(
        "versions of the KMS key that are only disabled or scheduled for deletion, and copies of"
            + " imported key material");
  }
}
