package dev.latchkey.vault.internal.keyset;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.DocumentVersions;
import dev.latchkey.key.document.StoredDocument;
import dev.latchkey.key.document.internal.ChangeMarks;
import dev.latchkey.vault.internal.client.PolicyLine;
import dev.latchkey.vault.internal.client.ReadProof;
import dev.latchkey.vault.internal.client.ResponseLimit;
import dev.latchkey.vault.internal.client.VaultAnswer;
import dev.latchkey.vault.internal.client.VaultConnection;
import dev.latchkey.vault.internal.kv.GoneVersionException;
import dev.latchkey.vault.internal.kv.VersionedKeyValues;
import dev.latchkey.vault.internal.kv.VersionedKeyValues.Version;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Finds out by one request which documents of an owner changed. OpenBao lists the versions of all
 * documents in a folder. HashiCorp Vault cannot do that, so that writers leave a change mark there.
 */
public final class DocumentChanges implements ChangeMarks.Marks {

  private static final Logger logger = LoggerFactory.getLogger(DocumentChanges.class);

  /** No keyset can have this name. */
  private static final String MARK = ".changes";

  private final VaultConnection connection;
  private final String mount;
  private final String path;
  private final VersionedKeyValues values;
  private final ChangeMarks marks = new ChangeMarks(this);
  private final Set<PolicyLine> missing = ConcurrentHashMap.newKeySet();

  /** The content of writes without a response, which may have been stored without a mark. */
  private final Map<KeysetId, String> unanswered = new ConcurrentHashMap<>();

  DocumentChanges(
      VaultConnection connection, String mount, String path, VersionedKeyValues values) {
    this.connection = connection;
    this.mount = mount;
    this.path = path;
    this.values = values;
  }

  /** Allows an application to list the versions of an owner's documents in OpenBao. */
  public static PolicyLine listing(String mount, String path, String owner) {
    return PolicyLine.allowing("%s/detailed-metadata/%s/%s".formatted(mount, path, owner), "list");
  }

  /** Allows an application to access the change mark of an owner in HashiCorp Vault. */
  public static PolicyLine marking(
      String mount, String path, String owner, String... capabilities) {
    return PolicyLine.allowing(
        "%s/data/%s/%s/%s".formatted(mount, path, owner, MARK), capabilities);
  }

  public static boolean isListing(PolicyLine line) {
    return line.path().contains("/detailed-metadata/");
  }

  public static boolean isMarking(PolicyLine line) {
    return line.path().endsWith("/" + MARK);
  }

  Optional<StoredDocument> load(KeysetId keyset, Supplier<Optional<StoredDocument>> read) {
    DocumentVersions.Version mark = marks.seen(keyset.owner());
    Optional<StoredDocument> document = read.get();
    document.ifPresent(it -> marks.loaded(keyset, mark, it));
    document
        .filter(it -> unanswered.remove(keyset, it.content()))
        .ifPresent(it -> saved(keyset, it));
    return document;
  }

  StoredDocument save(KeysetId keyset, String content, Supplier<StoredDocument> write) {
    StoredDocument document;
    try {
      document = write.get();
    } catch (StoreUnavailableException ex) {
      unanswered.put(keyset, content);
      throw ex;
    }
    unanswered.remove(keyset);
    saved(keyset, document);
    return document;
  }

  private boolean usesMarks() {
    return Boolean.TRUE.equals(values.isHashiCorp());
  }

  private void saved(KeysetId keyset, StoredDocument document) {
    if (usesMarks() && isFollowed(keyset)) {
      marks.saved(keyset, document);
    }
  }

  /** No instance waits for changes of the other documents next to a keyset. */
  private static boolean isFollowed(KeysetId keyset) {
    return isKeyset(keyset) || keyset.name().endsWith(".public");
  }

  private static boolean isKeyset(KeysetId document) {
    return !document.name().contains(".");
  }

  Optional<Instant> noticeableSince(KeysetId keyset, long generation, Instant writtenAt) {
    return usesMarks()
        ? marks.noticeableSince(keyset, generation, writtenAt)
        : Optional.of(writtenAt);
  }

  /**
   * @param documents those to look for
   */
  Optional<DocumentVersions> versions(String owner, Set<KeysetId> documents) {
    if (usesMarks()) {
      return marks
          .versions(owner)
          .map(
              all -> {
                Map<KeysetId, DocumentVersions.Version> followed = new HashMap<>(all.newest());
                followed.keySet().removeIf(keyset -> !isFollowed(keyset));
                // the owner checks public halves for forgeries, which come without a mark
                documents.stream()
                    .filter(DocumentChanges::isKeyset)
                    .forEach(keyset -> followed.remove(keyset.companion("public")));
                return new DocumentVersions(followed, all.readAt());
              });
    }
    return list(owner, documents, require(connection.proofs().current()));
  }

  /** Uses the permission of polls, so the names are unknown in HashiCorp Vault. */
  Optional<List<String>> names(String owner) {
    if (usesMarks()) {
      return Optional.empty();
    }
    VaultAnswer answer =
        request(listing(mount, path, owner), require(connection.proofs().current()));
    JsonNode names = answer.body().at("/data/keys");
    return answer.status() == 200 && names.isArray()
        ? Optional.of(names.valueStream().map(each -> each.asString("")).toList())
        : Optional.empty();
  }

  /** An owner gets its mark with its first keyset. The kind of server may be unknown before. */
  boolean hasMark(String owner) {
    return !Boolean.FALSE.equals(values.isHashiCorp()) && read(owner, null).isPresent();
  }

  private VaultAnswer request(PolicyLine listing, ReadProof proof) {
    return connection.get(listing.path(), "list=true", proof.index(), ResponseLimit.METADATA);
  }

  /** Unlike a missing permission, this is over with the next proof: polls must not pause. */
  private ReadProof require(ReadProof proof) {
    if (!proof.proves()) {
      throw new StoreUnavailableException(
          "Reads from %s may be out of date".formatted(connection), "The log says why.");
    }
    return proof;
  }

  private Optional<DocumentVersions> list(String owner, Set<KeysetId> documents, ReadProof proof) {
    PolicyLine rule = listing(mount, path, owner);
    VaultAnswer answer = request(rule, proof);
    if (answer.isOutage()) {
      throw connection.errors("list " + rule.path(), rule.path(), "", "list").of(answer);
    }
    if (answer.isDenied()) {
      isMissing(owner, rule);
    }
    Instant readAt = answer.date();
    JsonNode found = answer.body().at("/data/key_info");
    if (answer.status() != 200 || readAt == null || !found.isObject()) {
      return Optional.empty();
    }
    Map<KeysetId, DocumentVersions.Version> newest = new HashMap<>();
    for (KeysetId keyset : documents) {
      if (keyset.owner().equals(owner)) {
        version(found.path(keyset.name())).ifPresent(version -> newest.put(keyset, version));
      }
    }
    return Optional.of(new DocumentVersions(newest, readAt));
  }

  /** Empty if the newest version was deleted, which only a read explains. */
  private static Optional<DocumentVersions.Version> version(JsonNode document) {
    long number = document.path("current_version").asLong(0);
    JsonNode newest = document.path("versions").path(Long.toString(number));
    if (!newest.path("deletion_time").asString("").isEmpty()
        || newest.path("destroyed").asBoolean(false)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new DocumentVersions.Version(
              number, OffsetDateTime.parse(newest.path("created_time").asString("")).toInstant()));
    } catch (DateTimeException ex) {
      return Optional.empty();
    }
  }

  /**
   * A standby that lags may answer a later read. After a new mark, reads therefore need a proof
   * that is newer than the mark.
   */
  @Override
  public Optional<ChangeMarks.Mark> read(String owner, DocumentVersions.@Nullable Version seen) {
    ReadProof proof = require(connection.proofs().current());
    try {
      Optional<ChangeMarks.Mark> mark =
          values
              .readNewest(markOf(owner), proof)
              .map(it -> new ChangeMarks.Mark(version(it), it.readAt()));
      if (mark.isPresent() && !proof.always() && !mark.get().version().equals(seen)) {
        require(connection.proofs().prove());
      }
      return mark;
    } catch (StoreUnavailableException ex) {
      throw ex;
    } catch (GoneVersionException ex) {
      return Optional.empty(); // as if there were none: the next change writes another
    } catch (LatchkeyException ex) {
      isMissing(owner, marking(mount, path, owner, "read"));
      return Optional.empty();
    }
  }

  @Override
  public Optional<Instant> write(String owner) {
    try {
      return Optional.of(values.writeNext(markOf(owner), Map.of()).createdAt());
    } catch (LatchkeyException ex) {
      logger.warn(
          "Could not write the change mark of {}, so that other instances notice a change later:"
              + " {}. {}",
          owner,
          ex.getMessage(),
          ex.action());
      return Optional.empty();
    }
  }

  private static DocumentVersions.Version version(Version mark) {
    return new DocumentVersions.Version(mark.number(), mark.createdAt());
  }

  private String markOf(String owner) {
    return "%s/%s/%s".formatted(path, owner, MARK);
  }

  private void isMissing(String owner, PolicyLine rule) {
    if (missing.add(rule)) {
      logger.info(
          "Keysets of {} are polled one by one. To poll them with one request, add this line to a"
              + " policy of the application's token:\n  {}",
          owner,
          rule);
    }
  }
}
