package dev.latchkey.autoconfigure.key;

import dev.latchkey.autoconfigure.internal.ServedJwkSet;
import dev.latchkey.autoconfigure.internal.ServedJwkSets;
import dev.latchkey.imports.internal.format.SecretEncoding;
import dev.latchkey.internal.Durations;
import dev.latchkey.key.KeysetAccess;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.bind.Name;
import org.springframework.boot.convert.DurationUnit;

/**
 * Keysets and how they rotate.
 *
 * @param owner Owner of this application's keysets. Defaults to 'spring.application.name'.
 * @param keysets Keysets by name: lowercase words of letters and digits, joined by single dashes.
 * @param rotation Settings that apply to all keysets.
 */
@ConfigurationProperties("latchkey")
record KeysetProperties(
    @Nullable String owner,
    @DefaultValue Map<String, Keyset> keysets,
    @DefaultValue Rotation rotation) {

  /**
   * The JWK sets to serve.
   *
   * @throws dev.latchkey.LatchkeyException if one can't be served
   */
  ServedJwkSets servedJwkSets() {
    List<ServedJwkSet> served = new ArrayList<>();
    keysets.forEach(
        (name, keyset) -> {
          ServedJwkSet set =
              ServedJwkSet.of(
                  name, keyset.template(), keyset.jwks().path(), keyset.jwks().maxAge());
          if (set != null) {
            served.add(set);
          }
        });
    return new ServedJwkSets(served);
  }

  /**
   * One keyset.
   *
   * @param template Tink key template for new keys, such as AES256_GCM. Required.
   * @param owner Application that owns the keyset, by its 'latchkey.owner' or, without that
   *     property, its 'spring.application.name'. Defaults to this application.
   * @param access What this application may do with the keyset: own and rotate it, read it, or read
   *     only its public keys.
   * @param privateKeys Where the private halves of new signing keys are. With 'kms', the KMS
   *     creates them and signs, and they are never in the application's memory. Only for signatures
   *     and JWT signatures.
   * @param create Whether to create the keyset and its key-encryption key if the store confirms
   *     that they have never existed. With 'despite-rows', startup creates a missing keyset even if
   *     its columns hold values that were encrypted with other keys. The new keyset cannot decrypt
   *     those values.
   * @param minimumGeneration Lowest version number of the keyset ('generation' at the rotation
   *     endpoint) that startup accepts. Protects against an old copy of the keyset that was put
   *     back into the store. With a value of 2 or more, a missing keyset is not created.
   * @param importFrom Keys that a new keyset starts with. Write 'file:PATH', 'classpath:PATH' or
   *     'property:NAME' for a Tink keyset. For tokens, the content may also be a secret, a JWK, a
   *     JWK set, a PEM private key or a PKCS#12 key store. Write 'vault:', 'jdbc:' or
   *     'file-store:DIRECTORY' for the keyset of another store. Ignored once the keyset exists.
   * @param importEncoding How your existing code turns the text of the imported secret into bytes:
   *     'text' is UTF-8, and 'legacy-base64' is Base64 as JJWT 0.9 reads it. Required if the text
   *     could be Base64.
   * @param importPassword Password of the imported key store or encrypted PEM file.
   * @param importAlias Key to import as the active key, if the source has several: its alias in a
   *     key store, or its 'kid' in a JWK set.
   * @param importKid Header 'kid' of the existing tokens, if they have one and the source is not a
   *     JWK.
   * @param importShortSecret Whether to import a secret that is shorter than the hash of its
   *     algorithm. Such a secret can be guessed, so rotate soon.
   * @param importSampleToken One of today's tokens, which may have expired. The import fails, and
   *     names the setting to correct, unless the imported key verifies it.
   * @param importKey Key that decrypts the imported Tink keyset: 'transit:' and the name of a
   *     Transit key, or the name of a bean of type com.google.crypto.tink.Aead. If not set, the
   *     imported keyset is expected in cleartext.
   * @param importAssociatedData Associated data that the imported Tink keyset was encrypted with.
   * @param imported Settings of the store and the KMS that the keyset is imported from. Accepts
   *     every property of 'latchkey.kms', 'latchkey.store' and 'latchkey.vault', such as
   *     'import.kms.type'. Properties that are not set here have the application's own values.
   * @param whenCompromised What happens to a compromised key once another key is active. By
   *     default, keys for signatures and message authentication are rejected, and other keys are
   *     kept for decryption. Can be set for AEAD and streaming AEAD keysets.
   * @param reencrypt When stored data is re-encrypted: if an operator requests it, or also after
   *     each rotation. Defaults to 'on-request'. Requires latchkey-reencryption.
   * @param rotation How the keyset rotates.
   * @param jwks How the public keys of a keyset for tokens or signatures are served.
   */
  record Keyset(
      @Nullable String template,
      @Nullable String owner,
      @DefaultValue("own") KeysetAccess access,
      @DefaultValue("local") PrivateKeys privateKeys,
      @DefaultValue("if-absent") Create create,
      @Nullable Long minimumGeneration,
      @Nullable String importFrom,
      @Nullable SecretEncoding importEncoding,
      @Nullable String importPassword,
      @Nullable String importAlias,
      @Nullable String importKid,
      @DefaultValue("false") boolean importShortSecret,
      @Nullable String importSampleToken,
      @Nullable String importKey,
      @Nullable String importAssociatedData,
      @Name("import") @DefaultValue Map<String, String> imported,
      @Nullable WhenCompromised whenCompromised,
      @Nullable Reencrypt reencrypt,
      @DefaultValue KeysetRotation rotation,
      @DefaultValue Jwks jwks) {

    boolean mayBeCreated() {
      return create != Create.NEVER && (minimumGeneration == null || minimumGeneration < 2);
    }
  }

  /**
   * How the public keys of a keyset for tokens or signatures are served: as a JWK set (RFC 7517).
   *
   * @param path Path of the JWK set, such as '/.well-known/jwks.json'. If not set, it is not
   *     served.
   * @param maxAge How long clients may cache the JWK set. The next key is published for at least
   *     that long before it is used.
   */
  record Jwks(@Nullable String path, @DefaultValue("0s") Duration maxAge) {}

  /** What happens to a compromised key once another key is active. */
  enum WhenCompromised {
    /** Still decrypts, so that existing data remains readable. */
    KEEP,
    /** Neither decrypts nor verifies: existing data is refused. */
    REJECT
  }

  /** When stored data is re-encrypted. */
  enum Reencrypt {
    /** If an operator requests it. */
    ON_REQUEST,
    /** Also after each rotation, on one instance. */
    AFTER_ROTATION
  }

  /** Where the private halves of new signing keys are. */
  enum PrivateKeys {
    /** In the keyset's document, and in the memory of each instance. */
    LOCAL,
    /** Only in the KMS, which receives a request for each signature. */
    KMS
  }

  /** Whether a keyset may be created. */
  enum Create {
    /** If the store confirms that it has never existed. */
    IF_ABSENT,
    /** The same, even if encrypted rows name keys that the new keyset lacks. */
    DESPITE_ROWS,
    /** Never: an operator creates it beforehand. */
    NEVER
  }

  /**
   * How a keyset rotates.
   *
   * @param period How long a key stays active, in days if there is no unit. Defaults to 90d, or
   *     365d for hybrid encryption. By default, deterministic keysets and keysets whose output has
   *     no key ID do not rotate automatically.
   * @param propagation Minimum time between creating the next key and using it. Defaults to 24h in
   *     Vault or a database, and to 0 on an embedded store. The default of 24h grows if a key needs
   *     longer to reach all instances and backups, as with a 'latchkey.rotation.backup-interval' of
   *     two days.
   * @param emergencyPropagation Minimum time between creating and using the replacement of a
   *     compromised key. Defaults to 'latchkey.rotation.drain' plus two refresh intervals in Vault
   *     or a database, and to 0 on an embedded store.
   * @param maxOperations Usage limit: how many times a key may encrypt, compute or sign, on all
   *     instances together. The keyset rotates at half the limit. Defaults to 2^32 for AES-GCM and
   *     ChaCha20-Poly1305, and to 2^48 for AES-EAX, AES-CTR-HMAC and AES-CMAC; other keys have no
   *     limit.
   * @param decryptFor How long a retired key still decrypts and verifies, in days if there is no
   *     unit. If not set, it does so indefinitely, so that no protected data is lost.
   * @param destroyAfter Waiting time between the end of 'decrypt-for' and the destruction of a key,
   *     in days if there is no unit. Requires 'decrypt-for'. Must be at least 7d in Vault or a
   *     database, so that there is time to notice that the key is still needed. If not set, the key
   *     is disabled and never destroyed automatically.
   */
  record KeysetRotation(
      @DurationUnit(ChronoUnit.DAYS) @Nullable Duration period,
      @Nullable Duration propagation,
      @Nullable Duration emergencyPropagation,
      @Nullable Long maxOperations,
      @DurationUnit(ChronoUnit.DAYS) @Nullable Duration decryptFor,
      @DurationUnit(ChronoUnit.DAYS) @Nullable Duration destroyAfter) {

    static final KeysetRotation UNSET = new KeysetRotation(null, null, null, null, null, null);
  }

  /**
   * Settings for all keysets.
   *
   * @param maxStaleness Time after which an instance that cannot confirm that its keys are current
   *     reports them as stale. The instance keeps serving with those keys, unless 'when-stale' is
   *     'out-of-service'.
   * @param drain Time that an instance needs to shut down, plus its longest request.
   * @param clockSkew Clock skew between the nodes of the store.
   * @param maxClockDifference Maximum difference between the clocks of the store and of an instance
   *     for a key to be disabled or destroyed automatically. On an embedded store, the maximum jump
   *     of its clock.
   * @param recentUse How long a key counts as recently used after this instance has decrypted or
   *     verified with it. Disabling such a key, or scheduling its destruction, needs 'force' in the
   *     request to the rotation endpoint. Re-encryption does not count as a use.
   * @param backupInterval Time between two backups of the store. If set, a regular rotation
   *     activates a key only once it is old enough to be in a backup. Has no effect on the embedded
   *     store.
   * @param whenStale What an instance does when it has not confirmed its keys for 'max-staleness'.
   */
  record Rotation(
      @DefaultValue(DEFAULT_MAX_STALENESS) Duration maxStaleness,
      @DefaultValue("10m") Duration drain,
      @DefaultValue("10m") Duration clockSkew,
      @DefaultValue("1h") Duration maxClockDifference,
      @DefaultValue("1h") Duration recentUse,
      @Nullable Duration backupInterval,
      @DefaultValue("report") WhenStale whenStale) {

    static final String DEFAULT_MAX_STALENESS = "12h";

    Rotation {
      Durations.requireNotNegative("latchkey.rotation.max-staleness", maxStaleness);
      Durations.requireNotNegative("latchkey.rotation.drain", drain);
      Durations.requireNotNegative("latchkey.rotation.clock-skew", clockSkew);
      Durations.requirePositive("latchkey.rotation.max-clock-difference", maxClockDifference);
      Durations.requireNotNegative("latchkey.rotation.recent-use", recentUse);
      Durations.requireNotNegative("latchkey.rotation.backup-interval", backupInterval);
    }
  }

  /** What an instance does while its keys may be stale. */
  enum WhenStale {
    /** Reports it and continues, so that an outage of the store does not take the fleet down. */
    REPORT,
    /** Also refuses traffic through its readiness until the store is available again. */
    OUT_OF_SERVICE
  }
}
