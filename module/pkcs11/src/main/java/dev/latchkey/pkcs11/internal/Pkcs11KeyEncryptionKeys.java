package dev.latchkey.pkcs11.internal;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.key.envelope.internal.EnvelopeKeyEncryptionKeys;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Key-encryption keys in a PKCS#11 token, one per keyset.
 *
 * @since 0.1
 */
public final class Pkcs11KeyEncryptionKeys extends EnvelopeKeyEncryptionKeys {

  /** Type of the KMS, in the header of what it wraps. */
  public static final String TYPE = "pkcs11";

  private final TokenSettings settings;
  private final Token token;
  private final String label;
  private final SigningKeys signingKeys;
  private final Map<KeysetId, TokenDataKeys> keys = new ConcurrentHashMap<>();

  /**
   * @param label what the labels of the keys begin with, with placeholders for owner and keyset
   */
  public Pkcs11KeyEncryptionKeys(TokenSettings settings, String label, Clock clock) {
    super(TYPE);
    this.settings = settings;
    this.token = new Token(settings, clock);
    this.label = label;
    this.signingKeys = new TokenSigningKeys(new TokenKeyPairs(token, settings), this::label, clock);
  }

  @Override
  public Optional<SigningKeys> signingKeys() {
    return Optional.of(signingKeys);
  }

  private String label(KeysetId keyset) {
    return label.replace("{owner}", keyset.owner()).replace("{keyset}", keyset.name());
  }

  @Override
  protected TokenDataKeys dataKeys(KeysetId keyset) {
    return key(keyset);
  }

  @Override
  public Optional<KekVersion> newestVersion(KeysetId keyset) {
    return Optional.of(new KekVersion(TYPE, key(keyset).newest(), null));
  }

  @Override
  public List<ErasureStep> stepsToFence(KeysetId keyset) {
    return List.of(
        new ErasureStep(
            "Latchkey generates another key in the HSM, and encrypts the keyset with it. If the token does not allow that, the response has the command for an operator.",
            List.of()));
  }

  @Override
  public List<ErasureStep> stepsToEnd(KeysetId keyset) {
    return List.of(
        new ErasureStep(
            "An operator deletes the older keys in the HSM, and in its backups.",
            List.of(settings.commandToDelete("OLD_LABEL"))));
  }

  @Override
  protected void replace(KeysetId keyset, String old) {
    key(keyset).replace(old);
  }

  @Override
  protected String requireDeleted(KeysetId keyset, String old, boolean onTrust) {
    return key(keyset).requireDeleted(old);
  }

  @Override
  protected List<String> copies() {
    return List.of("backups and replicas of the HSM");
  }

  @Override
  public void createIfAbsent(KeysetId keyset) {
    key(keyset).createIfAbsent();
  }

  @Override
  public List<String> commandsToCreate(KeysetId keyset) {
    return key(keyset).commandsToCreate();
  }

  @Override
  public void createdByAnother(KeysetId keyset) {
    key(keyset).createdByAnother();
  }

  private TokenDataKeys key(KeysetId keyset) {
    return keys.computeIfAbsent(
        keyset,
        it -> {
          String prefix = label(it) + ".";
          return new TokenDataKeys(token, new TokenKeys(token, settings, it, prefix));
        });
  }
}
