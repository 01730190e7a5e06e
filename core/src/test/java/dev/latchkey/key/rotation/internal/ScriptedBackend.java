package dev.latchkey.key.rotation.internal;

import com.google.crypto.tink.Aead;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.KekVersion;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.OperatorNeededException;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.memory.internal.MemoryKeyEncryptionKeys;
import dev.latchkey.memory.internal.MemoryKeysetStore;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A store and a KMS in memory, which record what they are asked and fail as a test requires. */
final class ScriptedBackend implements KeysetStore, KeyEncryptionKeys {

  final List<String> calls = new ArrayList<>();

  /** The calls that need an operator. */
  final Set<String> denied = new HashSet<>();

  Runnable beforeSave = () -> {};
  Runnable beforeLoad = () -> {};
  String version = "1";

  private final KeysetStore store;
  private final KeyEncryptionKeys keys = new MemoryKeyEncryptionKeys();

  ScriptedBackend(Clock clock) {
    this.store = new MemoryKeysetStore(clock);
  }

  @Override
  public Optional<StoredDocument> load(KeysetId keyset) {
    beforeLoad.run();
    return store.load(keyset);
  }

  @Override
  public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
    beforeSave.run();
    return store.save(keyset, content, expectedGeneration);
  }

  @Override
  public Erased erase(KeysetId keyset, long generation) {
    call("erase");
    return store.erase(keyset, generation);
  }

  @Override
  public String location(KeysetId keyset) {
    return store.location(keyset);
  }

  @Override
  public Aead forKeyset(KeysetId keyset) {
    return keys.forKeyset(keyset);
  }

  @Override
  public void createIfAbsent(KeysetId keyset) {
    call("create");
  }

  @Override
  public void createdByAnother(KeysetId keyset) {
    call("created by another");
  }

  @Override
  public void stored(KeysetId keyset, byte[] wrapped) {
    call("stored");
  }

  @Override
  public Optional<KekVersion> versionOf(KeysetId keyset, byte[] wrapped) {
    return Optional.of(new KekVersion("test", "orders", version));
  }

  @Override
  public String fence(KeysetId keyset, byte[] wrapped) {
    call("fence");
    return "";
  }

  @Override
  public Erased end(KeysetId keyset, String retained, boolean onTrust) {
    call("trim");
    return new Erased(List.of(), List.of());
  }

  private void call(String name) {
    calls.add(name);
    if (denied.contains(name)) {
      throw new OperatorNeededException(name + " is denied", List.of(name));
    }
  }
}
