package dev.latchkey.key.document.internal;

import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.DocumentVersions;
import dev.latchkey.key.document.DocumentVersions.Version;
import dev.latchkey.key.document.StoredDocument;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds changes in a store that cannot list versions. After each write, the writer also writes the
 * owner's change mark, a document without content. While the mark has the same version as before a
 * document was read, that document is taken for unchanged.
 *
 * <p>The two writes are not atomic, so a mark may be missing after a crash, or because the writer
 * may not write it. Other instances then notice the change when they next read the document. That
 * takes longer, but no key is used before they have: {@link #noticeableSince} knows only marks that
 * this instance wrote itself, after the document. The time of a mark would not show the order,
 * since the clocks of two nodes may differ.
 */
public final class ChangeMarks {

  private final Marks marks;
  private final Map<String, Version> seen = new ConcurrentHashMap<>();
  private final Map<KeysetId, Loaded> loaded = new ConcurrentHashMap<>();
  private final Map<KeysetId, Version> marked = new ConcurrentHashMap<>();

  public ChangeMarks(Marks marks) {
    this.marks = marks;
  }

  /** The marks in the store. */
  public interface Marks {

    /**
     * Reads the newest mark of an owner. Every later load of a document must reflect the writes
     * that came before the mark, even if another node answers.
     *
     * @param seen the mark that was read before, or null
     * @return empty if there is none, or if it may not be read
     * @throws dev.latchkey.StoreUnavailableException if it cannot be read or proven to be current
     */
    Optional<Mark> read(String owner, @Nullable Version seen);

    /**
     * Writes a new mark, whatever the version of the last one.
     *
     * @return when, by the store's clock; empty if it failed
     */
    Optional<Instant> write(String owner);
  }

  /**
   * A mark as it was read.
   *
   * @param readAt when the store answered, by the store's clock
   */
  public record Mark(Version version, Instant readAt) {}

  /** The mark that was seen last. To be called before a document is loaded. */
  public @Nullable Version seen(String owner) {
    return seen.get(owner);
  }

  /**
   * Remembers what was loaded.
   *
   * @param before the mark that was seen before
   */
  public void loaded(KeysetId keyset, @Nullable Version before, StoredDocument document) {
    forgetMarksAfter(keyset, document.generation());
    if (before != null) {
      loaded.put(keyset, new Loaded(before, Version.of(document)));
    }
  }

  /** Notifies other instances of a write. */
  public void saved(KeysetId keyset, StoredDocument document) {
    forgetMarksAfter(keyset, document.generation() - 1);
    marks
        .write(keyset.owner())
        .ifPresent(at -> marked.put(keyset, new Version(document.generation(), at)));
  }

  /**
   * After a restore from backup, generations repeat. Their times don't tell them apart if the
   * server's clock was set back as well.
   */
  private void forgetMarksAfter(KeysetId keyset, long generation) {
    marked.computeIfPresent(keyset, (it, mark) -> mark.generation() > generation ? null : mark);
  }

  /**
   * The versions of the documents that were loaded since the mark was written.
   *
   * @return empty if there is no mark, or it cannot be read
   */
  public Optional<DocumentVersions> versions(String owner) {
    Mark mark = marks.read(owner, seen.get(owner)).orElse(null);
    if (mark == null) {
      seen.remove(owner);
      return Optional.empty();
    }
    seen.put(owner, mark.version());
    Map<KeysetId, Version> unchanged = new HashMap<>();
    loaded.forEach(
        (keyset, last) -> {
          if (keyset.owner().equals(owner) && last.mark().equals(mark.version())) {
            unchanged.put(keyset, last.version());
          }
        });
    return Optional.of(new DocumentVersions(unchanged, mark.readAt()));
  }

  /**
   * When this instance wrote a mark after it had written a generation or a later one.
   *
   * @param writtenAt when the generation was written: after a restore from backup, an earlier mark
   *     was for another one
   */
  public Optional<Instant> noticeableSince(KeysetId keyset, long generation, Instant writtenAt) {
    return Optional.ofNullable(marked.get(keyset))
        .filter(mark -> mark.generation() >= generation && !mark.createdAt().isBefore(writtenAt))
        .map(Version::createdAt);
  }

  /**
   * A document that was loaded.
   *
   * @param mark the mark that was seen before
   */
  private record Loaded(Version mark, Version version) {}
}
