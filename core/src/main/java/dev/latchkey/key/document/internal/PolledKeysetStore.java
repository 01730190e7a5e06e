package dev.latchkey.key.document.internal;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.DocumentVersions;
import dev.latchkey.key.document.DocumentVersions.Version;
import dev.latchkey.key.document.Erased;
import dev.latchkey.key.document.ErasureStep;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.StoredDocument;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reads only documents that changed. {@link #poll} asks the store for the versions of all documents
 * of an owner. The next load of each document that is unchanged is then answered from memory; any
 * further load reads the store, so that an operator's action and an unknown key see its newest
 * state.
 *
 * <p>No key can be lost by that, whatever the store's versions show:
 *
 * <ul>
 *   <li>A poll proves nothing. The age of the keys in use counts from when their document was last
 *       read and proven, as if there had been no poll. A lagging standby that shows old versions
 *       thus never makes an instance look fresher than it is.
 *   <li>Each document is still read every 30 minutes, or every half of {@code max-staleness} if
 *       that is shorter. While the store answers, the keys in use therefore remain younger than
 *       {@code max-staleness}, on which the promotion of a spare relies.
 *   <li>A promotion that does not wait that long relies on polls. It counts from when instances can
 *       notice the spare by them ({@link KeysetStore#noticeableSince}). Otherwise it waits until
 *       every instance has read the document.
 *   <li>A write based on an old document fails, since it is a check-and-set. The next load then
 *       reads the store. Only a store that was restored, and written to the same generation without
 *       a change mark, accepts it. Instances with the replaced keys then report a rollback.
 *   <li>Only proven reads are remembered. If the store cannot show versions, each load reads it.
 * </ul>
 */
public final class PolledKeysetStore implements KeysetStore {

  private static final Duration LONGEST_READ_INTERVAL = Duration.ofMinutes(30);
  private static final Duration UNLIMITED = Duration.ofDays(36_500);

  private final KeysetStore store;
  private final Clock clock;
  private final RandomGenerator random;
  private final Duration readInterval;
  private final Map<String, Poll> polls;
  private final Map<KeysetId, Read> reads = new ConcurrentHashMap<>();

  /** When to ask again for versions that the store could not show, by owner. */
  private final Map<String, Instant> nextAttempts = new ConcurrentHashMap<>();

  /**
   * @param clock this instance's clock
   * @param random spreads the reads of documents over time
   * @param maxStaleness the maximum age of the keys that an instance may use, or null
   */
  public PolledKeysetStore(
      KeysetStore store, Clock clock, RandomGenerator random, @Nullable Duration maxStaleness) {
    this(store, clock, random, readInterval(maxStaleness), new ConcurrentHashMap<>());
  }

  private PolledKeysetStore(
      KeysetStore store,
      Clock clock,
      RandomGenerator random,
      Duration readInterval,
      Map<String, Poll> polls) {
    this.store = store;
    this.clock = clock;
    this.random = random;
    this.readInterval = readInterval;
    this.polls = polls;
  }

  /** How long a document is not read if polls show no change. */
  public static Duration readInterval(@Nullable Duration maxStaleness) {
    return maxStaleness == null
        ? LONGEST_READ_INTERVAL
        : Collections.min(List.of(maxStaleness.dividedBy(2), LONGEST_READ_INTERVAL));
  }

  /** The same store for documents that no key depends on: they are read only when they changed. */
  public KeysetStore readingOnlyChanges() {
    return new PolledKeysetStore(store, clock, random, UNLIMITED, polls);
  }

  /**
   * Looks for changes of an owner's documents. If that fails, the next load of each reads it, and
   * shows the reason.
   */
  public void poll(String owner) {
    polls.remove(owner);
    Instant askedAt = clock.instant();
    Instant nextAttempt = nextAttempts.get(owner);
    if (nextAttempt != null && isBetween(askedAt, nextAttempt.minus(readInterval), nextAttempt)) {
      return;
    }
    try {
      DocumentVersions versions = store.versions(owner).orElse(null);
      if (versions == null) {
        nextAttempts.put(owner, askedAt.plus(readInterval));
      } else {
        nextAttempts.remove(owner);
        polls.put(
            owner,
            new Poll(new ConcurrentHashMap<>(versions.newest()), versions.readAt(), askedAt));
      }
    } catch (LatchkeyException ex) {
      // whatever it is, reading the documents shows it
    }
  }

  @Override
  public Optional<StoredDocument> load(KeysetId keyset) {
    Instant now = clock.instant();
    Poll poll = polls.get(keyset.owner());
    Read last = reads.get(keyset);
    Version newest = poll == null ? null : poll.unused().remove(keyset);
    if (poll != null
        && last != null
        && Version.of(last.document()).equals(newest)
        && !now.isBefore(poll.askedAt())
        && isBetween(now, last.askedAt(), last.validUntil())) {
      return Optional.of(last.answeredBy(poll, now));
    }
    return read(keyset, now, last == null);
  }

  private Optional<StoredDocument> read(KeysetId keyset, Instant now, boolean first) {
    reads.remove(keyset);
    Optional<StoredDocument> document = store.load(keyset);
    document
        .filter(StoredDocument::proved)
        .ifPresent(read -> reads.put(keyset, new Read(read, now, now.plus(validity(first)))));
    return document;
  }

  /** Documents that are first read together are not read together again. */
  private Duration validity(boolean first) {
    return first ? Duration.ofMillis(random.nextLong(readInterval.toMillis() + 1)) : readInterval;
  }

  @Override
  public StoredDocument save(KeysetId keyset, String content, long expectedGeneration) {
    reads.remove(keyset);
    return store.save(keyset, content, expectedGeneration);
  }

  @Override
  public List<ErasureStep> stepsToErase(KeysetId keyset) {
    return store.stepsToErase(keyset);
  }

  @Override
  public Erased erase(KeysetId keyset, long generation) {
    return store.erase(keyset, generation);
  }

  @Override
  public Optional<Instant> noticeableSince(KeysetId keyset, long generation, Instant writtenAt) {
    return store.noticeableSince(keyset, generation, writtenAt);
  }

  @Override
  public boolean hasOwnClock() {
    return store.hasOwnClock();
  }

  @Override
  public String location(KeysetId keyset) {
    return store.location(keyset);
  }

  private static boolean isBetween(Instant time, Instant from, Instant to) {
    return !time.isBefore(from) && time.isBefore(to);
  }

  /**
   * The versions of the documents of an owner.
   *
   * @param unused the versions that no load has used yet
   * @param readAt when the store answered, by its clock
   * @param askedAt when it was asked, by this instance's clock
   */
  private record Poll(Map<KeysetId, Version> unused, Instant readAt, Instant askedAt) {}

  /**
   * A document as it was read, and proven to be the newest.
   *
   * @param askedAt when it was requested, by this instance's clock
   * @param validUntil when it must be read again, whether it changed or not
   */
  private record Read(StoredDocument document, Instant askedAt, Instant validUntil) {

    /**
     * The same document, whose proof has become older: by this instance's clock, since that of the
     * store may have been set meanwhile.
     */
    private StoredDocument answeredBy(Poll poll, Instant now) {
      Instant readAt = StoredDocument.notBefore(poll.readAt(), document.createdAt());
      Instant provedAt = document.provedAt();
      return new StoredDocument(
          document.content(),
          document.generation(),
          document.createdAt(),
          readAt,
          provedAt == null
              ? null
              : readAt
                  .minus(Duration.between(provedAt, document.readAt()))
                  .minus(Duration.between(askedAt, now)));
    }
  }
}
