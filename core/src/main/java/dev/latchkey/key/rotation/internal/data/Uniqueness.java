package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether a unique constraint relies on equal outputs of a keyset. After a rotation, such a
 * constraint accepts a value a second time, so the keyset rotates only by force, unless the index
 * has a next column. A column that cannot be asked is treated like a unique one.
 */
final class Uniqueness {

  private static final ProblemKind UNIQUENESS_UNKNOWN = ProblemKind.warning("uniqueness-unknown");
  private static final ProblemKind ROTATION_LOST = ProblemKind.critical("index-rotation-lost");

  private static final String RESUME =
      "resume them only when \"reencrypt\" is complete with the new key and no row has failed."
          + " The run waits until all instances have followed, and checks the rows again";

  private static final String NEXT_COLUMN =
      "To rotate without a pause, give each unique @BlindIndex of the keyset a nextColumn, and follow `latchkey encrypt-column`. That also works after a compromise: see Latchkey's docs/fields/unique-indexes.md.";

  private static final Text FORCE =
      Text.of(
          "To rotate anyway, pause writes to the indexed columns, rotate with %s, and %s.",
          Text.FORCE, RESUME);

  private static final String RISK =
      "until \"reencrypt\" is complete, a unique index accepts duplicates of the values in older"
          + " rows. Keep writes paused, and "
          + RESUME;

  private final PrimitiveFamily family;
  private final References references;
  private final RegisteredData registered;
  private final Clock clock;
  private volatile @Nullable Answer answer;
  private volatile Optional<Block> obstacleToStep = Optional.empty();

  /** The names of the columns that are unique, and have no next column. */
  private final Set<String> unpaired = ConcurrentHashMap.newKeySet();

  /** Whether each column was unique when it was last asked, by its name. */
  private final Map<String, Boolean> constraints = new ConcurrentHashMap<>();

  private record Answer(@Nullable Block block, Validity validity) {}

  Uniqueness(
      PrimitiveFamily family, References references, RegisteredData registered, Clock clock) {
    this.family = family;
    this.references = references;
    this.registered = registered;
    this.clock = clock;
  }

  /** Whether outputs of the keyset change with its key. */
  boolean matters() {
    return family.outputsChange();
  }

  /** Whether this instance has a column to ask about. */
  boolean hasColumns() {
    return matters() && references.listed().values().stream().anyMatch(it -> it.unique() != null);
  }

  /** The indexes of this instance that have a next column. */
  List<ColumnPair> pairs() {
    return references.listed().values().stream()
        .flatMap(it -> it.pair().get().stream())
        .distinct()
        .toList();
  }

  boolean rotatesInSteps() {
    return !pairs().isEmpty() && obstacle().isEmpty();
  }

  /** Whether to ask, although no rotation is due. */
  boolean isOutdated() {
    Answer last = answer;
    return hasColumns()
        && (last == null || (last.block() != null && !last.validity().holdsAt(clock.instant())));
  }

  /** Asks the databases, if that matters. */
  void ask() {
    if (!hasColumns()) {
      return;
    }
    Block unique = null;
    Block unknown = null;
    for (Map.Entry<String, ReferenceSource> each : references.listed().entrySet()) {
      BooleanSupplier database = each.getValue().unique();
      try {
        if (database != null) {
          boolean isUnique = database.getAsBoolean();
          registered.isUnique(each.getKey(), isUnique);
          constraints.put(each.getKey(), isUnique);
          boolean isPaired = each.getValue().pair().get().isPresent();
          if (isUnique && !isPaired) {
            unique = unique(each.getKey());
            unpaired.add(each.getKey());
          } else {
            unpaired.remove(each.getKey());
          }
        }
      } catch (Exception ex) {
        unknown = References.failure(unknown(each.getKey()), ex);
      }
    }
    obstacleToStep = pairs().stream().flatMap(it -> obstacleOf(it).stream()).findFirst();
    Answer last = answer;
    Instant now = clock.instant();
    answer =
        unique == null && unknown != null
            ? new Answer(unknown, Validity.failed(now, last == null ? null : last.validity()))
            : new Answer(unique, Validity.answered(now));
  }

  private static Optional<Block> obstacleOf(ColumnPair pair) {
    try {
      return pair.obstacle();
    } catch (RuntimeException ex) {
      return Optional.of(References.failure("the %s cannot be checked".formatted(pair.what()), ex));
    }
  }

  /** Returns the last objection to a step from the tables with a next column. */
  Optional<Block> obstacleToStep() {
    return obstacleToStep;
  }

  /** A unique index of this instance that has no next column. */
  Optional<Block> unpairedIndex() {
    return Optional.ofNullable(answer).filter(it -> !it.validity().isFailure()).map(Answer::block);
  }

  /**
   * Returns what prevents a new spare. A spare changes the key of every next column, including
   * columns that this instance lacks. Their stored kind may be older than their constraints.
   */
  Optional<Block> obstacleToAddingSpare() {
    boolean mayLackOne =
        !registered.isComplete() || unlisted().isPresent() || elsewhere().isPresent();
    return family == PrimitiveFamily.PRF && mayLackOne ? registered.gap() : Optional.empty();
  }

  /** What prevents a rotation without force, as far as this instance has asked and read. */
  Optional<Block> obstacle() {
    if (!matters()) {
      return Optional.empty();
    }
    Answer last = answer;
    return Optional.ofNullable(last == null ? null : last.block())
        .or(this::elsewhere)
        .or(this::unlisted)
        .map(block -> new Block(block.reason(), block.remedyAnd(FORCE), null, RISK));
  }

  /**
   * Returns the obstacle for columns that only other instances have. Only those instances can
   * determine whether such a column has become unique.
   */
  private Optional<Block> elsewhere() {
    return registered.missing().entrySet().stream()
        .filter(each -> each.getValue() != Kind.COUNTED)
        .max(Map.Entry.comparingByValue())
        .map(
            each ->
                each.getValue() == Kind.UNIQUE
                    ? uniqueElsewhere(each.getKey())
                    : new Block(unknown(each.getKey()), "Use an instance that has that data."));
  }

  /** Under a policy that denies the list of names, an instance goes by its own columns. */
  private Optional<Block> unlisted() {
    LatchkeyException failure = registered.failure();
    return failure == null || (hasColumns() && !(failure instanceof StoreUnavailableException))
        ? Optional.empty()
        : Optional.of(
            References.failure(
                "it is unknown whether the keyset's data has a unique index", failure));
  }

  /** Returns the problem of a failed query. A unique index is not a problem. */
  Optional<Problem> attention() {
    return Optional.ofNullable(answer)
        .filter(it -> it.validity().isFailure())
        .map(Answer::block)
        .map(
            it ->
                UNIQUENESS_UNKNOWN
                    .of("does not rotate automatically: %s", it.reason())
                    .with(it.remedy()));
  }

  /**
   * Returns the problem of rows whose key a unique index no longer compares. If the store is from
   * before a rotation, they have the spare. A run leaves those rows alone, so the spare has to
   * become active again. If the rows are from before a rotation, they need a run, whatever run is
   * stored.
   */
  Optional<Problem> lostRotation(KeysetMetadata keys, KeysetStatus.@Nullable Reencryption run) {
    Optional<ProblemKind.Finding> ahead =
        keys.spare().flatMap(key -> rowsOf(key, "before the store went back to an older state"));
    if (ahead.isPresent()) {
      return Optional.of(
          ahead
              .get()
              .act("Pause writes to the indexed columns, rotate again, and re-encrypt.")
              .send(
                  Request.rotate()
                      .forced(
                          "Duplicates are accepted until the re-encryption is complete and no row has failed."))
              .send(Request.reencrypt()));
    }
    boolean isComplete = run != null && run.complete();
    boolean isMerged = (run == null || run.outdated()) && wasMergedSinceRotation(keys);
    Stream<ReferenceSource> unique =
        unpaired.stream().flatMap(name -> Stream.ofNullable(references.listed().get(name)));
    if (!(isComplete || isMerged)
        || references.seenWithOlderKeys(unique, keys) <= (run == null ? 0 : run.failed())) {
      return Optional.empty();
    }
    String when =
        isComplete
            ? "after the last re-encryption, or were restored or left out"
            : "before the keyset was restored";
    return References.olderKeys(keys)
        .flatMap(key -> rowsOf(key, when).stream())
        .findFirst()
        .map(
            it ->
                it.act(
                        "Pause writes to the indexed columns%s, and re-encrypt.",
                        isComplete ? " if they use Spring Data JDBC or plain SQL" : "")
                    .send(Request.reencrypt()));
  }

  /** The unique columns that no next column guards, unless no older key was ever active. */
  Map<String, OlderRows> columns(KeysetMetadata keys) {
    Map<String, OlderRows> columns = new TreeMap<>();
    if (!formerKeys(keys).isEmpty()) {
      references
          .listed()
          .forEach(
              (name, source) -> {
                if (unpaired.contains(name)
                    || (constraints.getOrDefault(name, false) && lacksTwin(source))) {
                  columns.merge(
                      source.counter().what(),
                      olderRows(source, keys),
                      (one, other) -> one == OlderRows.SEEN ? one : other);
                }
              });
    }
    return columns;
  }

  private boolean lacksTwin(ReferenceSource column) {
    return references.listed().entrySet().stream()
        .filter(it -> it.getValue().pair().get().equals(column.pair().get()))
        .anyMatch(it -> !constraints.getOrDefault(it.getKey(), true));
  }

  /** A blind index is searched with all of its keys, but a deterministic ciphertext is not. */
  boolean searchesMissOlderRows(KeysetMetadata keys) {
    return matters()
        && family != PrimitiveFamily.PRF
        && references.listed().values().stream()
            .anyMatch(it -> olderRows(it, keys) != OlderRows.NONE);
  }

  private OlderRows olderRows(ReferenceSource column, KeysetMetadata keys) {

    Instant rotated = Objects.requireNonNullElse(keys.active().since(), Instant.MIN);
    List<Long> former = formerKeys(keys);
    Map<Long, KeysetStatus.References> counts = references.counts(former);
    if (former.stream()
        .map(counts::get)
        .allMatch(
            it ->
                it != null
                    && !it.countedAt().isBefore(rotated)
                    && it.byData().getOrDefault(column.name(), -1L) == 0)) {
      return OlderRows.NONE; // whatever a pass from before the rotation has seen
    }
    if (references.seenWithOlderKeys(Stream.of(column), keys) > 0) {
      return OlderRows.SEEN;
    }
    if (references.seen(column, keys.active().id()) > 0) {
      return OlderRows.NONE_SO_FAR;
    }
    // a column forgets the pass of a count while a later pass is under way
    return former.stream()
            .map(counts::get)
            .anyMatch(it -> it != null && it.byData().getOrDefault(column.name(), 0L) > 0)
        ? OlderRows.SEEN
        : OlderRows.UNCOUNTED;
  }

  private static List<Long> formerKeys(KeysetMetadata keys) {
    return References.olderKeys(keys)
        .filter(key -> !KeyLife.wasOnlySpare(key))
        .map(KeyMetadata::id)
        .toList();
  }

  /** A rotation adds the spare in the same write, and a merge publishes it again. */
  private static boolean wasMergedSinceRotation(KeysetMetadata keys) {
    Instant rotated = keys.active().since();
    return keys.restores() > 0
        && rotated != null
        && keys.spare().map(KeyMetadata::since).filter(rotated::isBefore).isPresent();
  }

  private Optional<ProblemKind.Finding> rowsOf(KeyMetadata key, String when) {
    return references.listed().entrySet().stream()
        .filter(it -> unpaired.contains(it.getKey()))
        .filter(it -> references.seen(it.getValue(), key.id()) > 0)
        .findFirst()
        .map(
            it ->
                ROTATION_LOST.of(
                    "%s were written with key %s %s, so their unique index accepts duplicates",
                    it.getKey(), key.id(), when));
  }

  /** Returns the advice for rotating without a pause. Only a blind index can have a next column. */
  private String withoutPause() {
    return family == PrimitiveFamily.PRF ? NEXT_COLUMN : "";
  }

  private Block uniqueElsewhere(String name) {
    Block unique = unique(name);
    return unique.fix().isEmpty()
        ? unique
        : new Block(
            unique.reason(), unique.fix() + " Only an instance with that data takes the steps.");
  }

  private Block unique(String name) {
    return new Block(
        "%s have a unique index, which accepts duplicates after a rotation%s"
            .formatted(name, family == PrimitiveFamily.PRF ? " unless it has a nextColumn" : ""),
        withoutPause());
  }

  private static String unknown(String name) {
    return "it is unknown whether %s have a unique index".formatted(name);
  }
}
