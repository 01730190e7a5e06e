package dev.latchkey.awskms.internal;

import dev.latchkey.internal.Durations;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.SigningKeys.Listed;
import java.security.PublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.kms.model.AliasListEntry;
import software.amazon.awssdk.services.kms.model.KeyMetadata;
import software.amazon.awssdk.services.kms.model.KeyState;
import software.amazon.awssdk.services.kms.model.OriginType;

/**
 * Finds the signing keys of one keyset. No list of AWS has a filter, so a search reads all aliases
 * of the account. A refresh therefore describes only the keys that it knows. An instance searches
 * at startup, every hour, and before it creates a key.
 */
final class SigningKeyCatalog {

  private static final Duration SEARCH_INTERVAL = Duration.ofHours(1);
  private static final int ALIASES_PER_PAGE = 100;

  private final SigningRequests requests;
  private final SigningKeyNames names;

  /** The last description of each key, by ARN. */
  private final Map<String, KeyMetadata> described = new ConcurrentHashMap<>();

  /** The public keys by ARN. The public key of a KMS key never changes. */
  private final Map<String, PublicKey> publicKeys = new ConcurrentHashMap<>();

  /** The IDs of the keys that the application is known to have created. */
  private final Set<String> confirmed = ConcurrentHashMap.newKeySet();

  private volatile @Nullable Instant searchedAt;

  /** The prefix of ARNs in the application's account and Region; empty until an alias shows it. */
  private volatile String place = "";

  SigningKeyCatalog(SigningRequests requests, SigningKeyNames names) {
    this.requests = requests;
    this.names = names;
  }

  /** The keys that have an alias of the keyset, or that this instance has seen before. */
  List<Listed> search(SigningAlgorithm algorithm) {
    return list(algorithm, search());
  }

  private Set<String> search() {
    Set<String> arns = new HashSet<>(described.keySet());
    for (AliasListEntry alias : aliases()) {
      place = KmsKeyName.place(alias.aliasArn());
      if (alias.aliasName().startsWith(names.aliases()) && alias.targetKeyId() != null) {
        arns.add(place + "key/" + alias.targetKeyId());
        if (alias.aliasName().equals(names.alias(alias.targetKeyId()))) {
          confirmed.add(alias.targetKeyId());
        }
      }
    }
    searchedAt = requests.clock().instant();
    return arns;
  }

  /** All aliases of the account. */
  List<AliasListEntry> aliases() {
    return requests.send(
        "ListAliases",
        kms ->
            kms.listAliasesPaginator(it -> it.limit(ALIASES_PER_PAGE)).aliases().stream().toList());
  }

  List<Listed> refresh(SigningAlgorithm algorithm, List<SigningKey> known) {
    Set<String> arns =
        Durations.isWithin(SEARCH_INTERVAL, searchedAt, requests.clock().instant())
            ? new HashSet<>()
            : search();
    known.stream().map(SigningKey::reference).filter(this::isHere).forEach(arns::add);
    return list(algorithm, arns);
  }

  /** Whether the application's account is known, after a search if necessary. */
  boolean findsAccount() {
    if (place.isEmpty()) {
      aliases().stream().findAny().ifPresent(alias -> place = KmsKeyName.place(alias.aliasArn()));
    }
    return !place.isEmpty();
  }

  /** Whether a reference is, as far as is known, an ARN in the application's account and Region. */
  boolean isHere(String reference) {
    return KmsKeyName.region(reference).equals(requests.region()) && reference.startsWith(place);
  }

  private List<Listed> list(SigningAlgorithm algorithm, Set<String> toDescribe) {
    Set<String> unknown = new HashSet<>();
    for (String arn : toDescribe) {
      requests.describe(arn).ifPresentOrElse(this::add, () -> unknown.add(arn));
    }
    described
        .values()
        .removeIf(key -> unknown.contains(key.arn()) && !requests.isNew(key.creationDate()));
    return described.values().stream()
        .filter(
            key ->
                !unknown.contains(key.arn())
                    && SigningSpecs.keySpec(algorithm).equals(key.keySpecAsString()))
        .sorted(
            Comparator.comparing(KeyMetadata::creationDate)
                .thenComparingInt(SigningKeyNames::number)
                .thenComparing(KeyMetadata::arn))
        .map(key -> listed(key, algorithm))
        .toList();
  }

  void add(KeyMetadata key) {
    described.put(key.arn(), key);
  }

  @Nullable Instant createdAt(String arn) {
    KeyMetadata key = described.get(arn);
    return key == null ? null : key.creationDate();
  }

  int nextNumber() {
    return described.values().stream().mapToInt(SigningKeyNames::number).max().orElse(0) + 1;
  }

  Listed listed(KeyMetadata key, SigningAlgorithm algorithm) {
    String arn = key.arn();
    String disabled = disabled(key);
    if (disabled == null && !publicKeys.containsKey(arn)) {
      requests
          .tryToSend(
              "GetPublicKey",
              arn,
              Set.of(
                  SigningRequests.NOT_FOUND,
                  SigningRequests.DISABLED,
                  SigningRequests.INVALID_STATE),
              kms -> kms.getPublicKey(it -> it.keyId(arn)))
          .ifPresent(
              found -> publicKeys.put(arn, algorithm.publicKey(found.publicKey().asByteArray())));
    }
    // Latchkey adopts no unused key of unknown age
    Instant createdAt = confirmed.contains(key.keyId()) ? key.creationDate() : null;
    return new Listed(arn, publicKeys.get(arn), createdAt, disabled, null);
  }

  /** Whether a key is enabled, or in a state that AWS ends on its own. */
  static boolean isOrBecomesUsable(KeyMetadata key) {
    return Set.of(KeyState.ENABLED, KeyState.CREATING, KeyState.UPDATING).contains(key.keyState());
  }

  private static @Nullable String disabled(KeyMetadata key) {
    String arn = key.arn();
    if (key.origin() != OriginType.AWS_KMS) {
      return "AWS KMS did not generate key %s, so Latchkey does not use it.".formatted(arn);
    }
    if (isOrBecomesUsable(key)) {
      return null;
    }
    String enable = SigningRequests.command("enable-key", arn);
    return switch (key.keyState()) {
      case DISABLED -> "KMS key %s is disabled.\nTo enable it, run `%s`.".formatted(arn, enable);
      case PENDING_DELETION ->
          "KMS key %s is scheduled for deletion.\nTo keep it, run `%s` and `%s`."
              .formatted(arn, SigningRequests.command("cancel-key-deletion", arn), enable);
      default -> "KMS key %s is in the state %s.".formatted(arn, key.keyStateAsString());
    };
  }
}
