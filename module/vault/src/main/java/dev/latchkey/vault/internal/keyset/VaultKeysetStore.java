package dev.latchkey.vault.internal.keyset;

import dev.latchkey.LatchkeyException;
import dev.latchkey.ValueTooLargeException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.DocumentVersions;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.ListingKeysetStore;
import dev.latchkey.vault.internal.client.ReadProof;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.kv.GoneVersionException;
import dev.latchkey.vault.internal.kv.Mount;
import dev.latchkey.vault.internal.kv.VersionedKeyValues;
import dev.latchkey.vault.internal.kv.VersionedKeyValues.Version;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Stores keyset documents in the KV version 2 engine: one path per keyset, with the document as
 * text in one field. The generation of a document is the engine's version.
 */
public final class VaultKeysetStore implements ListingKeysetStore {

  private static final String FIELD = "document";

  /**
   * Leaves room for what a response adds to the document. The configured size is lower, but does
   * not limit emergencies, and a server may accept much more.
   */
  private static final int MAX_LENGTH = ResponseLimit.DOCUMENT.bytes() / 8 * 7;

  /**
   * How to replace what is next to a keyset. A public half must not be deleted: consumers ignore a
   * version that is lower than the one they have.
   */
  private static final Map<String, String> REPLACEMENTS =
      Map.of(
          ".usage",
          "Delete it, and counting starts again: `%1$s`.",
          ".receipts",
          "Delete it to start a new list: `%1$s`.",
          ".history",
          "Delete it to start a new history: `%1$s`.",
          ".backup",
          "Delete it, and back up again: `%1$s`.",
          ".public",
          "Overwrite it with any text, which the owner of the keyset then replaces: `%2$s`.");

  /** Higher than any generation, until the next read: a write failed, or its response was lost. */
  private static final long UNKNOWN = Long.MAX_VALUE;

  private final VaultConnection connection;
  private final String mount;
  private final String path;
  private final VersionedKeyValues values;
  private final DocumentChanges changes;

  /** The newest known generation of each keyset. */
  private final Map<KeysetId, Long> known = new ConcurrentHashMap<>();

  /**
   * Stores documents at {@code mount/path/owner/keyset}.
   *
   * @param mount mount of the KV engine, such as {@code secret}
   * @param path path in the mount, such as {@code latchkey}
   */
  public VaultKeysetStore(VaultConnection connection, String mount, String path) {
    this.connection = connection;
    this.mount = mount;
    this.path = path;
    this.values =
        new VersionedKeyValues(
            connection,
            mount,
            ResponseLimit.DOCUMENT,
            it -> it.endsWith(".references") || it.endsWith(".backup") || it.endsWith(".history"));
    this.changes = new DocumentChanges(connection, mount, path, values);
  }

  /** Whether the server is HashiCorp Vault, and not OpenBao; null if it has not answered yet. */
  public @Nullable Boolean isHashiCorp() {
    return values.isHashiCorp();
  }

  @Override
  public Optional<StoredDocument> load(KeysetId keyset) {
    return changes.load(keyset, () -> read(keyset));
  }

  private Optional<StoredDocument> read(KeysetId keyset) {
    ReadProof proof = connection.proofs().current();
    Optional<Version> version = read(keyset, proof);
    long seen = known.getOrDefault(keyset, 0L);
    if (number(version) < seen && proof.asOf() != null) {
      // the proof is older than the newest known generation, which only a newer proof can disprove
      proof = connection.proofs().prove();
      version = read(keyset, proof);
    }
    known.put(keyset, proof.proves() ? number(version) : Math.max(number(version), seen));
    if (version.isEmpty()) {
      failUnlessVersioned(keyset);
    }
    return version.map(it -> document(keyset, it));
  }

  private Optional<Version> read(KeysetId keyset, ReadProof proof) {
    try {
      return values.readNewest(path(keyset), proof);
    } catch (GoneVersionException ex) {
      throw howToReplace(keyset)
          .map(how -> new LatchkeyException(String.valueOf(ex.getMessage()), how))
          .orElse(ex);
    }
  }

  /** How to replace a document; empty for a keyset, which only a backup can replace. */
  private Optional<String> howToReplace(KeysetId keyset) {
    String delete =
        connection.address().command("kv metadata delete", "-mount=%s %s", mount, path(keyset));
    String put =
        connection.address().command("kv put", "-mount=%s %s document=reset", mount, path(keyset));
    return REPLACEMENTS.entrySet().stream()
        .filter(each -> keyset.name().endsWith(each.getKey()))
        .map(each -> each.getValue().formatted(delete, put))
        .findFirst();
  }

  private static long number(Optional<Version> version) {
    return version.map(Version::number).orElse(0L);
  }

  @Override
  public Optional<List<String>> documentNames(String owner) {
    return changes.names(owner);
  }

  @Override
  public boolean showsKeysetOf(String owner) {
    return ListingKeysetStore.super.showsKeysetOf(owner) || changes.hasMark(owner);
  }

  @Override
  public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
    if (content.length() > MAX_LENGTH) {
      throw new ValueTooLargeException(
          "The document of %s is too large to be read again from %s"
              .formatted(location(keyset), connection),
          "Destroy keys that no data needs.");
    }
    return changes.save(keyset, content, () -> write(keyset, content, expectedGeneration));
  }

  private StoredDocument write(KeysetId keyset, String content, long expectedGeneration) {
    if (expectedGeneration == 0) {
      values.failIfVersionsExpire(path(keyset));
    }
    known.put(keyset, UNKNOWN);
    Version written = values.write(path(keyset), Map.of(FIELD, content), expectedGeneration);
    known.put(keyset, written.number());
    return new StoredDocument(
        content, written.number(), written.createdAt(), written.readAt(), written.readAt());
  }

  @Override
  public Optional<DocumentVersions> versions(String owner) {
    Optional<DocumentVersions> versions = changes.versions(owner, known.keySet());
    // a standby that lags may answer the next read: it then needs a newer proof
    versions.ifPresent(
        shown ->
            shown
                .newest()
                .forEach(
                    (keyset, version) -> known.merge(keyset, version.generation(), Math::max)));
    return versions;
  }

  @Override
  public Optional<Instant> noticeableSince(KeysetId keyset, long generation, Instant writtenAt) {
    return changes.noticeableSince(keyset, generation, writtenAt);
  }

  @Override
  public List<ErasureStep> stepsToErase(KeysetId keyset) {
    return List.of(
        new ErasureStep(
            "An operator destroys the older versions of the document in Vault.",
            List.of(new DestroyVersions(connection, mount, path(keyset), 0).command("VERSIONS"))));
  }

  @Override
  public Erased erase(KeysetId keyset, long generation) {
    DestroyVersions destroy = new DestroyVersions(connection, mount, path(keyset), generation);
    OperatorStep.performAll(List.of(destroy), connection);
    return new Erased(List.of(destroy.evidence()), connection.copies());
  }

  @Override
  public String location(KeysetId keyset) {
    return values.location(path(keyset));
  }

  String path(KeysetId keyset) {
    return path + "/" + keyset.owner() + "/" + keyset.name();
  }

  /** Only KV version 2 can report that a document never existed. */
  private void failUnlessVersioned(KeysetId keyset) {
    Mount found = Mount.lookUp(connection, location(keyset));
    if (!found.path().equals(mount)) {
      throw new LatchkeyException(
          "The mount of %s in %s is %s, not %s"
              .formatted(location(keyset), connection, found.path(), mount),
          "Set latchkey.store.vault.mount=%s.".formatted(found.path()));
    }
    if (!found.isVersionedKeyValue()) {
      throw values.unversioned(path(keyset));
    }
  }

  private StoredDocument document(KeysetId keyset, Version version) {
    values.failIfItExpires(version, path(keyset));
    if (version.data().size() != 1 || !version.data().path(FIELD).isString()) {
      throw new LatchkeyException(
          "%s in %s is not a keyset document: expected one text field '%s'"
              .formatted(location(keyset), connection, FIELD),
          "Something else was written to this path, which Latchkey does not overwrite. "
              + howToReplace(keyset)
                  .orElse("Move it to another path, or change latchkey.store.vault.path."));
    }
    return new StoredDocument(
        version.data().path(FIELD).stringValue(),
        version.number(),
        version.createdAt(),
        version.readAt(),
        version.provedAt());
  }
}
