package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.Backoff;
import dev.latchkey.internal.Durations;
import dev.latchkey.internal.NewerFormatException;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.document.internal.ReferenceNames.Names;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the data that this instance counts with all data that any instance has registered for
 * the keyset. A count of zero means something only if this instance lacks none of it.
 *
 * <p>The names are read before every step that depends on them. Otherwise they are read only when
 * the keyset has changed or something is missing, so that they cost no request at rest.
 */
final class RegisteredData {

  private static final ProblemKind DATA_UNKNOWN = ProblemKind.warning("data-unknown");

  private static final Logger logger = LoggerFactory.getLogger(RegisteredData.class);

  /** While something is missing, the pause between reads doubles up to this many refreshes. */
  private static final int LONGEST_PAUSE = 60;

  private static final Duration LONGEST_INTERVAL = Duration.ofHours(1);

  private final KeysetId keyset;
  private final LongSupplier generation;
  private final References references;
  private final Databases databases;

  private final ReferenceNames store;
  private final Clock clock;
  private final Map<String, Kind> asked = new ConcurrentHashMap<>();

  /** The converters to record or to remove with the next write, by their names. */
  private final Map<String, Boolean> converters = new ConcurrentHashMap<>();

  private volatile boolean complete;
  private volatile Names known = Names.NONE;
  private volatile @Nullable LatchkeyException failure;
  private boolean mustExist;
  private @Nullable Read read;
  private long pauses;
  private int skipped;

  /** The circumstances of the last read. */
  private record Read(long generation, Set<String> own, Instant at, Optional<String> gap) {}

  RegisteredData(
      KeysetId keyset,
      LongSupplier generation,
      References references,
      Databases databases,
      ReferenceNames store,
      Clock clock) {
    this.keyset = keyset;
    this.generation = generation;
    this.references = references;
    this.databases = databases;
    this.store = store;
    this.clock = clock;
  }

  /** Declares that this instance has registered all its data. */
  void complete() {
    complete = true;
  }

  boolean isComplete() {
    return complete;
  }

  /** Adds the names of a store that the keyset was moved out of. */
  synchronized void inherit(Names earlier) {
    known = known.keeping(earlier);
  }

  /** Reads the names, and writes nothing. Empty if the store fails. */
  Optional<Names> stored() {
    try {
      return Optional.of(store.load(keyset).keeping(known));
    } catch (RuntimeException ex) { // the exchange after startup reports it
      logger.debug("Keyset {}: the names of its data are unknown", keyset.name(), ex);
      return Optional.empty();
    }
  }

  /** Records whether the rows of a column need its former converter. */
  void noteConverter(String column, boolean isNeeded) {
    String name = ReferenceNames.converterOf(column);
    if (complete && known.data().containsKey(name) == isNeeded) {
      converters.remove(name); // takes no lock, so that a slow store holds up no count
      return;
    }
    synchronized (this) {
      converters.put(name, isNeeded);
      exchange();
    }
  }

  /** Whether there is a name to store. */
  boolean hasNames() {
    return !references.listed().isEmpty() || !known.data().isEmpty();
  }

  /** Notes what the database said about a column, for the next write. */
  void isUnique(String name, boolean unique) {
    asked.put(name, unique ? Kind.UNIQUE : Kind.REENCRYPTED);
  }

  /** Stores and reads the names if there is a reason to. Never throws because of the store. */
  synchronized void follow() {
    Read last = read;
    if (last == null
        || last.generation() != generation.getAsLong()
        || !last.own().equals(references.listed().keySet())
        || failure instanceof StoreUnavailableException
        || failure instanceof NewerFormatException
        || (failure == null && !withOwn(known).equals(known))) {
      exchange();
    } else if ((gap().isPresent() || databases.attention(known).isPresent())
        && (++skipped >= Backoff.doubled(1, pauses, LONGEST_PAUSE)
            || !Durations.isWithin(LONGEST_INTERVAL, last.at(), clock.instant()))) {
      pauses++;
      exchange();
    }
  }

  /**
   * Reads the names now, before a key ends. The document must exist: if this instance may not
   * create it, neither could one that has data.
   */
  synchronized Optional<Block> verify(KeyState key) {
    mustExist = true;
    exchange();
    return obstacleToEnding(key);
  }

  /** Why a key in a state cannot end on this instance, as of the last read. */
  Optional<Block> obstacleToEnding(KeyState key) {
    return gap().or(() -> databases.obstacle(known, key));
  }

  /**
   * Returns the problem of a keyset that another database uses too, unless other data is missing.
   */
  Optional<Problem> sharing() {
    return gap().isPresent() ? Optional.empty() : databases.attention(known);
  }

  /** Stores the names of this instance's data, and reads the names of all instances. */
  synchronized void exchange() {
    if (!complete) {
      return;
    }
    try {
      known = store.change(keyset, mustExist, this::withOwn);
      converters.clear();
      failure = null;
    } catch (LatchkeyException ex) {
      failure = ex;
    } catch (RuntimeException ex) { // an application's own store must not prevent startup by this
      failure =
          new LatchkeyException(
              "its store threw " + ex.getClass().getName(),
              "Make sure that the store can read and write the document %s."
                  .formatted(keyset.companion("references")),
              ex);
    }
    Optional<Block> gap = gap();
    Optional<String> reason = gap.map(Block::reason);
    if (read == null || !read.gap().equals(reason)) {
      pauses = 0;
    }
    skipped = 0;
    read = new Read(generation.getAsLong(), references.listed().keySet(), clock.instant(), reason);
  }

  /**
   * Adds this instance's names to the stored names, and puts back names that the store has lost.
   */
  private Names withOwn(Names stored) {
    Names all = stored.keeping(known);
    Map<String, Kind> own = new TreeMap<>();
    Map<String, Kind> kinds = all.data();
    references
        .listed()
        .forEach((name, source) -> own.put(name, kind(name, source, kinds.get(name))));
    databases.toRegister().forEach(name -> own.put(name, Kind.COUNTED));
    for (Map.Entry<String, Boolean> each : converters.entrySet()) {
      if (each.getValue()) {
        own.put(each.getKey(), Kind.COUNTED);
      } else {
        all = without(each.getKey(), all);
      }
    }
    return all.registering(own);
  }

  private static Names without(String name, Names names) {
    return names.data().containsKey(name) ? names.forgetting(name) : names;
  }

  private Kind kind(String name, ReferenceSource source, @Nullable Kind stored) {
    Kind offered = source.unique() == null ? Kind.COUNTED : Kind.REENCRYPTED;
    return asked.getOrDefault(
        name, stored != null && stored.compareTo(offered) > 0 ? stored : offered);
  }

  /** The data that only other instances have, as of the last read. */
  Map<String, Kind> missing() {
    Map<String, Kind> missing = new TreeMap<>(known.data());
    missing.keySet().removeAll(references.listed().keySet());
    missing.entrySet().removeIf(Databases::isDatabase);
    missing.keySet().removeIf(ReferenceNames::isConverter);
    return missing;
  }

  /** Why the last read or write failed, or null. */
  @Nullable LatchkeyException failure() {
    return failure;
  }

  /** Why this instance cannot count everything, as of the last read. */
  Optional<Block> gap() {
    if (!complete) {
      return Optional.of(
          new Block(
              "the application has not registered its data yet", "Wait until it has started."));
    }
    LatchkeyException failed = failure;
    if (failed != null) {
      return Optional.of(
          References.failure("it is unknown which data is encrypted with the keyset", failed));
    }
    Set<String> missing = missing().keySet();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    Remedy remedy =
        Remedy.act(
            Text.of(
                "Use an instance that has that data. Only if none of it needs this keyset any longer, forget it."));
    for (String name : missing) {
      remedy = remedy.send(Request.forget(name));
    }
    return Optional.of(
        new Block(
            "this instance cannot count %s, which another instance registered"
                .formatted(String.join(", ", missing)),
            remedy));
  }

  /** Returns the problem with the stored names, if any. A refresh reports an outage. */
  Optional<Problem> attention() {
    return !complete || failure instanceof StoreUnavailableException
        ? Optional.empty()
        : gap()
            .map(
                it ->
                    DATA_UNKNOWN
                        .of("no key is disabled or destroyed here: %s", it.reason())
                        .with(it.remedy()));
  }

  /**
   * Removes a name, so that keys end without a count of that data.
   *
   * @throws dev.latchkey.key.rotation.RotationRefusedException unless it is stored, and this
   *     instance lacks the data
   */
  synchronized void forget(@Nullable String name, String by) {
    exchange();
    LatchkeyException failed = failure;
    if (failed != null) {
      throw failed;
    }
    if (name != null && (references.listed().containsKey(name) || databases.own().contains(name))) {
      throw new Block(
              "this instance counts %s, and would register that data again".formatted(name),
              "Remove that data from the application first.")
          .refusal(keyset);
    }
    if (name == null || !known.data().containsKey(name)) {
      throw new Block(
              name == null
                  ? "\"forget\" requires \"data\", the name to forget"
                  : "there is no data named '%s'".formatted(name),
              obstacleToEnding(KeyState.RETIRED)
                  .map(Block::remedy)
                  .orElse(
                      Remedy.act(Text.of("There is nothing to forget: no data is missing here."))))
          .refusal(keyset);
    }
    known =
        store.change(
            keyset,
            true,
            stored -> without(ReferenceNames.converterOf(name), withOwn(stored).forgetting(name)));
    logger.warn("Keyset {}: no longer counts {} (requested by {})", keyset.name(), name, by);
  }
}
