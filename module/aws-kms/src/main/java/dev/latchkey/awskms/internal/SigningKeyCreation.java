package dev.latchkey.awskms.internal;

import dev.latchkey.internal.Durations;
import dev.latchkey.internal.problem.Outage;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkPlugin;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.kms.model.AliasListEntry;
import software.amazon.awssdk.services.kms.model.AlreadyExistsException;
import software.amazon.awssdk.services.kms.model.CreateKeyRequest;
import software.amazon.awssdk.services.kms.model.KeyListEntry;
import software.amazon.awssdk.services.kms.model.KeyMetadata;
import software.amazon.awssdk.services.kms.model.KeyUsageType;
import software.amazon.awssdk.services.kms.model.OriginType;
import software.amazon.awssdk.services.kms.model.Tag;

/**
 * Creates the signing keys of one keyset. AWS bills each key, {@code CreateKey} is not idempotent,
 * and the alias is a second request. Each attempt therefore first completes what earlier attempts
 * have left, including those of a process that crashed.
 *
 * <p>While an instance waits for a new key, it signs and verifies, but does not refresh the keyset.
 */
final class SigningKeyCreation {

  private static final int KEYS_PER_PAGE = 1000;

  /**
   * The maximum number of keys to describe. If an account has more keys without an alias, only
   * those that appear later are described.
   */
  private static final int MAX_DESCRIBED = 500;

  /** How many requests may be in doubt before Latchkey waits for their keys to appear. */
  private static final int MAX_UNANSWERED = 2;

  private static final SdkPlugin NO_RETRIES =
      client -> client.overrideConfiguration(it -> it.retryStrategy(AwsRetryStrategy.doNotRetry()));

  private final SigningRequests requests;
  private final SigningKeyNames names;
  private final SigningKeyCatalog catalog;

  /** The keys that this instance has created and not returned yet, by key spec. */
  private final Map<String, KeyMetadata> incomplete = new HashMap<>();

  /** When each request was sent that may have created a key, by the description of that key. */
  private final Map<String, Instant> unanswered = new HashMap<>();

  /** The ARNs of keys without an alias that need no further look. */
  private final Set<String> examined = new HashSet<>();

  SigningKeyCreation(SigningRequests requests, SigningKeyNames names, SigningKeyCatalog catalog) {
    this.requests = requests;
    this.names = names;
    this.catalog = catalog;
  }

  synchronized SigningKey create(SigningAlgorithm algorithm) {
    String spec = SigningSpecs.keySpec(algorithm);
    incomplete.values().removeIf(this::isGivenUp);
    if (!incomplete.containsKey(spec)) {
      recoverKeysWithoutAlias();
    }
    KeyMetadata key = incomplete.computeIfAbsent(spec, this::createKey);
    createAlias(key, names.alias(key.keyId()));
    byte[] publicKey =
        requests
            .sendFor(
                "GetPublicKey",
                key.arn(),
                key.creationDate(),
                kms -> kms.getPublicKey(it -> it.keyId(key.arn())))
            .publicKey()
            .asByteArray();
    incomplete.remove(spec);
    return new SigningKey(key.arn(), algorithm, algorithm.publicKey(publicKey));
  }

  synchronized void abandonIncomplete() {
    incomplete.clear();
    unanswered.clear();
  }

  /** Whether an operator has disabled or deleted an incomplete key. */
  private boolean isGivenUp(KeyMetadata key) {
    return requests
        .describe(key.arn())
        .map(now -> !SigningKeyCatalog.isOrBecomesUsable(now))
        .orElseGet(
            () ->
                !Durations.isWithin(
                    SigningKeyDeletion.SHORTEST_WAIT,
                    key.creationDate(),
                    requests.clock().instant()));
  }

  /**
   * Gives keys their alias, so that they are listed as unused. This instance completes only the
   * keys that it has created.
   */
  private void recoverKeysWithoutAlias() {
    List<String> arns = unexaminedKeysWithoutAlias();
    if (arns.size() > MAX_DESCRIBED) {
      examined.addAll(arns);
      return;
    }
    for (String arn : arns) {
      requests
          .tryToSend(
              "DescribeKey",
              arn,
              Set.of(SigningRequests.NOT_FOUND, SigningRequests.DENIED),
              kms -> kms.describeKey(it -> it.keyId(arn)).keyMetadata())
          .ifPresent(this::recover);
    }
  }

  private void recover(KeyMetadata key) {
    if (names.describes(key) && SigningKeyCatalog.isOrBecomesUsable(key)) {
      catalog.add(key);
      boolean isOwn = unanswered.remove(key.description()) != null;
      if (isOwn) {
        incomplete.putIfAbsent(key.keySpecAsString(), key);
      }
      createAlias(key, isOwn ? names.alias(key.keyId()) : names.aliasOfFound(key));
    }
    examined.add(key.arn());
  }

  private List<String> unexaminedKeysWithoutAlias() {
    Set<String> withAlias =
        catalog.aliases().stream().map(AliasListEntry::targetKeyId).collect(Collectors.toSet());
    return requests.send(
        "ListKeys",
        kms ->
            kms.listKeysPaginator(it -> it.limit(KEYS_PER_PAGE)).keys().stream()
                .filter(key -> !withAlias.contains(key.keyId()) && !examined.contains(key.keyArn()))
                .map(KeyListEntry::keyArn)
                .toList());
  }

  private KeyMetadata createKey(String spec) {
    unanswered.values().removeIf(sentAt -> !requests.isNew(sentAt));
    if (unanswered.size() >= MAX_UNANSWERED) {
      throw Outage.unavailable(
              "AWS KMS in " + requests.region(), "it is unknown whether CreateKey succeeded")
          .failure(
              "Wait: Latchkey looks for the key for five minutes before it creates another one.");
    }
    String description = names.newDescription(catalog.nextNumber());
    CreateKeyRequest request =
        CreateKeyRequest.builder()
            .keySpec(spec)
            .keyUsage(KeyUsageType.SIGN_VERIFY)
            .origin(OriginType.AWS_KMS)
            .description(description)
            .tags(
                Tag.builder()
                    .tagKey(SigningPolicy.TAG)
                    .tagValue(requests.keyset().toString())
                    .build())
            .overrideConfiguration(it -> it.addPlugin(NO_RETRIES))
            .build();
    KeyMetadata key =
        requests.send(
            "CreateKey",
            kms -> {
              try {
                return kms.createKey(request).keyMetadata();
              } catch (SdkException ex) {
                if (!(ex instanceof AwsServiceException refusal) || refusal.statusCode() >= 500) {
                  unanswered.put(description, requests.clock().instant());
                }
                throw ex;
              }
            });
    catalog.add(key);
    return key;
  }

  private void createAlias(KeyMetadata key, String alias) {
    requests.sendFor(
        "CreateAlias",
        key.arn(),
        key.creationDate(),
        kms -> {
          try {
            kms.createAlias(it -> it.aliasName(alias).targetKeyId(key.arn()));
          } catch (
              AlreadyExistsException ex) { // an earlier attempt or another instance has created it
          }
          return key;
        });
  }
}
