package dev.latchkey.awskms.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.envelope.internal.EnvelopeKeyEncryptionKeys;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.model.KeyMetadata;

/**
 * Key-encryption keys in AWS KMS. Latchkey never creates one: who may use and delete it is for its
 * key policy to say.
 *
 * @since 0.1
 */
public final class AwsKeyEncryptionKeys extends EnvelopeKeyEncryptionKeys {

  /** Type of the KMS, in the header of what it wraps. */
  public static final String TYPE = "aws";

  private final Supplier<KmsClient> client;
  private final String keyId;
  private final boolean sharedKey;
  private final SigningKeys signingKeys;
  private final Map<KmsKeyName, KeysetId> users = new ConcurrentHashMap<>();

  /**
   * @param client the client, which is first used by the first request
   * @param keyId ID, ARN or alias of the keys, with placeholders for owner and keyset
   * @param sharedKey whether several keysets may use the same key
   */
  public AwsKeyEncryptionKeys(
      Supplier<KmsClient> client, String keyId, boolean sharedKey, Clock clock) {
    super(TYPE);
    this.client = client;
    this.keyId = keyId;
    this.sharedKey = sharedKey;
    this.signingKeys = new AwsSigningKeys(client, keyId, clock);
  }

  @Override
  public Optional<SigningKeys> signingKeys() {
    return Optional.of(signingKeys);
  }

  @Override
  protected AwsDataKeys dataKeys(KeysetId keyset) {
    KmsKeyName key = KmsKeyName.of(keyId, keyset);
    KeysetId first = users.putIfAbsent(key, keyset);
    if (first != null && !first.equals(keyset) && !sharedKey) {
      throw new LatchkeyException(
          "latchkey.kms.aws.key-id names one KMS key for the keysets %s and %s"
              .formatted(first, keyset),
          """
          With a separate KMS key for each keyset, you can delete the key of one keyset without \
          affecting the others:

              latchkey.kms.aws.key-id=alias/latchkey/{owner}/{keyset}

          To use one key for all of them, set latchkey.kms.aws.shared-key=true.\
          """);
    }
    return new AwsDataKeys(client, keyset, key);
  }

  /** Nothing to do: the request that wraps the first document says if the key is missing. */
  @Override
  public void createIfAbsent(KeysetId keyset) {}

  @Override
  public List<String> commandsToCreate(KeysetId keyset) {
    return dataKeys(keyset).commandsToCreate();
  }

  @Override
  public Optional<KekVersion> newestVersion(KeysetId keyset) {
    KeyMetadata key = dataKeys(keyset).describe();
    return Optional.of(new KekVersion(TYPE, key.keyId(), key.currentKeyMaterialId()));
  }

  @Override
  public List<ErasureStep> stepsToFence(KeysetId keyset) {
    return List.of(
        new ErasureStep(
            "An operator replaces the KMS key. Latchkey then writes the keyset without the key, and encrypts it with the new KMS key.",
            dataKeys(keyset).commandsToReplace()));
  }

  @Override
  public List<ErasureStep> stepsToEnd(KeysetId keyset) {
    return List.of(
        new ErasureStep(
            "An operator schedules the deletion of the older KMS keys, in every Region. AWS deletes them after seven days. "
                + KeyDeletion.OTHER_USERS,
            List.of(
                KeyDeletion.command(dataKeys(keyset), "OLD_KEY_ID", dataKeys(keyset).region()))));
  }

  @Override
  protected void replace(KeysetId keyset, String key) {
    throw new OperatorNeededException(
        "KMS key %s wrapped the destroyed key of keyset %s, so the keyset needs another KMS key"
            .formatted(key, keyset),
        dataKeys(keyset).commandsToReplace());
  }

  @Override
  protected String requireDeleted(KeysetId keyset, String key, boolean onTrust) {
    return new KeyDeletion(dataKeys(keyset), key, fullNames(keyset, key)).require(onTrust);
  }

  /** All replicas of a multi-Region key have the same ID. */
  @Override
  protected String name(String key) {
    return key.substring(key.lastIndexOf('/') + 1);
  }
}
