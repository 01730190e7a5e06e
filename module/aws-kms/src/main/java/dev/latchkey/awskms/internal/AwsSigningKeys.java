package dev.latchkey.awskms.internal;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.SigningKeys;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import software.amazon.awssdk.services.kms.KmsClient;
import software.amazon.awssdk.services.kms.model.SignRequest;

/** Signing keys in AWS KMS. Each is a KMS key of its own, and its reference is its ARN. */
final class AwsSigningKeys implements SigningKeys {

  private final Supplier<KmsClient> client;
  private final String wrappingKeyId;
  private final Clock clock;
  private final Map<KeysetId, OfKeyset> keysets = new ConcurrentHashMap<>();

  private record OfKeyset(
      SigningRequests requests, SigningKeyCatalog catalog, SigningKeyCreation creation) {}

  /** Sends no request. The ID of the key-encryption keys may contain placeholders. */
  AwsSigningKeys(Supplier<KmsClient> client, String wrappingKeyId, Clock clock) {
    this.client = client;
    this.wrappingKeyId = wrappingKeyId;
    this.clock = clock;
  }

  @Override
  public boolean supports(SigningAlgorithm algorithm) {
    return SigningSpecs.supports(algorithm);
  }

  @Override
  public Duration consistencyDelay() {
    return SigningRequests.CONSISTENCY_DELAY;
  }

  @Override
  public SigningKey create(KeysetId keyset, SigningAlgorithm algorithm) {
    return of(keyset).creation().create(algorithm);
  }

  @Override
  public void abandonIncomplete(KeysetId keyset) {
    of(keyset).creation().abandonIncomplete();
  }

  @Override
  public byte[] sign(KeysetId keyset, SigningKey key, byte[] message) {
    OfKeyset keys = of(keyset);
    String arn = key.reference();
    SignRequest request = SigningSpecs.request(key, message);
    return keys.requests()
        .sendFor("Sign", arn, keys.catalog().createdAt(arn), kms -> kms.sign(request))
        .signature()
        .asByteArray();
  }

  @Override
  public List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm) {
    return of(keyset).catalog().search(algorithm);
  }

  @Override
  public List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm, List<SigningKey> known) {
    return of(keyset).catalog().refresh(algorithm, known);
  }

  @Override
  public Erased destroy(KeysetId keyset, SigningKey key, List<SigningKey> needed) {
    return destroy(keyset, key, needed, false);
  }

  @Override
  public Erased destroy(KeysetId keyset, SigningKey key, List<SigningKey> needed, boolean onTrust) {
    OfKeyset keys = of(keyset);
    return new SigningKeyDeletion(keys.requests(), keys.catalog()).require(key, onTrust);
  }

  private OfKeyset of(KeysetId keyset) {
    return keysets.computeIfAbsent(
        keyset,
        id -> {
          SigningRequests requests = new SigningRequests(client, id, clock);
          SigningKeyNames names =
              SigningKeyNames.of(id, KmsKeyName.of(wrappingKeyId, id).resource());
          SigningKeyCatalog catalog = new SigningKeyCatalog(requests, names);
          return new OfKeyset(requests, catalog, new SigningKeyCreation(requests, names, catalog));
        });
  }
}
