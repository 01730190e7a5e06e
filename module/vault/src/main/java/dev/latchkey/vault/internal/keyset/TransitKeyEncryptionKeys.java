package dev.latchkey.vault.internal.keyset;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.crypto.tink.Aead;
import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Closing;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.SigningKeys;
import dev.latchkey.vault.internal.client.VaultConnection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Key-encryption keys in Vault's Transit engine, one per keyset: raising the minimum version of one
 * does not affect another keyset.
 */
public final class TransitKeyEncryptionKeys implements KeyEncryptionKeys {

  public static final String TYPE = "transit";

  private final VaultConnection connection;
  private final String mount;
  private final TransitFence fence;
  private final Map<KeysetId, TransitAead> keys = new ConcurrentHashMap<>();

  public TransitKeyEncryptionKeys(VaultConnection connection, String mount) {
    this.connection = connection;
    this.mount = mount;
    this.fence = new TransitFence(connection, mount);
  }

  @Override
  public Aead forKeyset(KeysetId keyset) {
    return key(keyset);
  }

  @Override
  public void createIfAbsent(KeysetId keyset) {
    key(keyset).createIfAbsent();
  }

  @Override
  public List<String> commandsToCreate(KeysetId keyset) {
    TransitKey key = new TransitKey(connection, mount, name(keyset));
    try {
      return key.exists() ? List.of() : List.of(key.commandToCreate());
    } catch (LatchkeyException ex) {
      return List.of(); // such as without permission to decrypt
    }
  }

  @Override
  public Optional<KekVersion> versionOf(KeysetId keyset, byte[] wrapped) {
    return version(keyset, Integer.toString(TransitVersions.of(new String(wrapped, US_ASCII))));
  }

  @Override
  public void stored(KeysetId keyset, byte[] wrapped) {
    key(keyset).stored(new String(wrapped, US_ASCII));
  }

  @Override
  public Optional<KekVersion> newestVersion(KeysetId keyset) {
    return version(keyset, key(keyset).newestVersion());
  }

  private Optional<KekVersion> version(KeysetId keyset, String version) {
    return Optional.of(new KekVersion(TYPE, mount + "/" + name(keyset), version));
  }

  @Override
  public String fence(KeysetId keyset, byte[] wrapped) {
    return fence.set(keyset, wrapped);
  }

  @Override
  public boolean isBeyond(String retained, byte[] wrapped) {
    return TransitFence.isBeyond(retained, wrapped);
  }

  @Override
  public List<ErasureStep> stepsToFence(KeysetId keyset) {
    return List.of(fence.stepToSet(keyset));
  }

  @Override
  public List<ErasureStep> stepsToEnd(KeysetId keyset) {
    return List.of(fence.stepToEnd(keyset));
  }

  @Override
  public Erased end(KeysetId keyset, String retained, boolean onTrust) {
    return fence.end(keyset, retained, onTrust);
  }

  @Override
  public Closing closing(KeysetId keyset, Instant before, byte[] wrapped) {
    return fence.closing(keyset, before, wrapped);
  }

  @Override
  public Optional<Aead> named(String name) {
    return Optional.of(new TransitAead(new TransitKey(connection, mount, name)));
  }

  @Override
  public Optional<SigningKeys> signingKeys() {
    return Optional.of(new TransitSigningKeys(connection, mount));
  }

  private TransitAead key(KeysetId keyset) {
    return keys.computeIfAbsent(
        keyset, it -> new TransitAead(new TransitKey(connection, mount, name(it))));
  }

  /** The name of a keyset's Transit key. Dots join the parts, because both can contain dashes. */
  public static String name(KeysetId keyset) {
    return "latchkey." + keyset.owner() + "." + keyset.name();
  }
}
