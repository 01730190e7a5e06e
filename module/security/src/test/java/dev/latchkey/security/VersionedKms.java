package dev.latchkey.security;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.SigningAlgorithm;
import dev.latchkey.key.SigningKey;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A KMS that behaves like Transit: it identifies keys by a version, which another key gets after a
 * restore, and only an operator's trim of all older versions destroys one.
 */
final class VersionedKms implements KeyEncryptionKeys, SigningKeys {

  private final KeyEncryptionKeys wrapping;
  private final Clock clock;

  /** The keys by their version. */
  TreeMap<Integer, Version> versions = new TreeMap<>();

  int minimum;
  int created;
  boolean down;
  boolean exportable;
  Runnable beforeSign = () -> {};

  /** Versions from this one on are not listed yet. */
  int unlistedFrom = Integer.MAX_VALUE;

  /** Versions from this one on are neither listed, nor do they sign. */
  int unknownFrom = Integer.MAX_VALUE;

  Runnable afterCreate = () -> {};

  record Version(KeyPair pair, Instant createdAt) {}

  VersionedKms(Clock clock) {
    this(clock, new MemoryKeyEncryptionKeys());
  }

  private VersionedKms(Clock clock, KeyEncryptionKeys wrapping) {
    this.clock = clock;
    this.wrapping = wrapping;
  }

  /** Another device with the same keys, which replicates nothing from now on. */
  VersionedKms split() {
    VersionedKms other = new VersionedKms(clock, wrapping);
    other.restore(versions);
    return other;
  }

  int nextVersion() {
    return versions.isEmpty() ? 1 : versions.lastKey() + 1;
  }

  void catchUp() {
    unlistedFrom = Integer.MAX_VALUE;
    unknownFrom = Integer.MAX_VALUE;
  }

  @Override
  public Aead forKeyset(KeysetId keyset) {
    return wrapping.forKeyset(keyset);
  }

  @Override
  public void createIfAbsent(KeysetId keyset) {}

  @Override
  public Optional<SigningKeys> signingKeys() {
    return Optional.of(this);
  }

  @Override
  public boolean supports(SigningAlgorithm algorithm) {
    return algorithm == SigningAlgorithm.ECDSA_P256_SHA256;
  }

  @Override
  public SigningKey create(KeysetId keyset, SigningAlgorithm algorithm) {
    requireUp();
    created++;
    int version = rotateByHand();
    SigningKey key =
        new SigningKey("v" + version, algorithm, versions.get(version).pair().getPublic());
    afterCreate.run();
    return key;
  }

  int rotateByHand() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      int version = nextVersion();
      versions.put(version, new Version(generator.generateKeyPair(), clock.instant()));
      return version;
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }

  void restore(Map<Integer, Version> backup) {
    versions = new TreeMap<>(backup);
    minimum = 0;
  }

  @Override
  public byte[] sign(KeysetId keyset, SigningKey key, byte[] message) {
    beforeSign.run();
    requireUp();
    Version version = versions.get(version(key));
    if (version == null || version(key) < minimum || version(key) >= unknownFrom) {
      throw new LatchkeyException("The KMS refuses " + key, "Check it.");
    }
    try {
      Signature signature = key.algorithm().newSignature();
      signature.initSign(version.pair().getPrivate());
      signature.update(message);
      return signature.sign();
    } catch (GeneralSecurityException ex) {
      throw new IllegalStateException(ex);
    }
  }

  @Override
  public List<Listed> list(KeysetId keyset, SigningAlgorithm algorithm) {
    requireUp();
    return versions.headMap(Math.min(unlistedFrom, unknownFrom)).entrySet().stream()
        .map(
            each ->
                new Listed(
                    "v" + each.getKey(),
                    each.getKey() < minimum ? null : each.getValue().pair().getPublic(),
                    each.getValue().createdAt(),
                    each.getKey() < minimum ? "It is below the minimum." : null,
                    exportable ? "It is exportable." : null))
        .toList();
  }

  @Override
  public Erased destroy(KeysetId keyset, SigningKey key, List<SigningKey> needed) {
    List<Listed> listed = list(keyset, key.algorithm());
    if (listed.stream().noneMatch(it -> it.is(key))) {
      return new Erased(List.of(key + " is gone."), List.of());
    }
    if (needed.stream()
        .anyMatch(it -> version(it) <= version(key) && listed.stream().anyMatch(l -> l.is(it)))) {
      throw new OperatorNeededException("an older key may still sign", "Rotate.");
    }
    throw new OperatorNeededException("it must be trimmed", List.of("trim " + (version(key) + 1)));
  }

  void run(String trim) {
    int first = Integer.parseInt(trim.substring("trim ".length()));
    if (versions.ceilingKey(first) == null) {
      rotateByHand();
    }
    versions.headMap(first).clear();
  }

  private void requireUp() {
    if (down) {
      throw new StoreUnavailableException("The KMS is unavailable", "Wait.");
    }
  }

  private static int version(SigningKey key) {
    return Integer.parseInt(key.reference().substring(1));
  }
}
