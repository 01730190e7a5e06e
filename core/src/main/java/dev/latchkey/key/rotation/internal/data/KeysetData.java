package dev.latchkey.key.rotation.internal.data;

import dev.latchkey.LatchkeyException;
import dev.latchkey.StoreUnavailableException;
import dev.latchkey.internal.AttendedRun;
import dev.latchkey.internal.Purpose;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.Remedy;
import dev.latchkey.internal.problem.Request;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.internal.problem.UnguardedRows;
import dev.latchkey.key.KeyMetadata;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.KeysetId;
import dev.latchkey.key.KeysetMetadata;
import dev.latchkey.key.PrimitiveFamily;
import dev.latchkey.key.document.KeyEncryptionKeys;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.document.internal.KeysetRepository;
import dev.latchkey.key.document.internal.OwnedDocuments;
import dev.latchkey.key.document.internal.ReferenceNames;
import dev.latchkey.key.document.internal.ReferenceNames.Kind;
import dev.latchkey.key.document.internal.RolledBackException;
import dev.latchkey.key.document.internal.UnopenedDocumentException;
import dev.latchkey.key.internal.KeyLife;
import dev.latchkey.key.internal.KeysetSnapshot;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.column.ColumnPair;
import dev.latchkey.key.rotation.internal.column.IndexKeys;
import dev.latchkey.key.rotation.internal.data.References.Found;
import dev.latchkey.key.rotation.internal.plan.Step.Block;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The data that is encrypted with one keyset. Modules add it here, and steps {@linkplain #ask()
 * ask} here whether it allows a key to end or the keyset to rotate. The methods for the planner and
 * the status access neither a database nor the store.
 */
public final class KeysetData implements CountedData {

  public static final ProblemKind PLAINTEXT_WRITTEN = ProblemKind.info("plaintext-written");
  private static final ProblemKind KEY_RESTORED = ProblemKind.warning("key-restored");
  private static final ProblemKind COUNT_FAILED = ProblemKind.warning("count-failed");

  private final KeysetId keyset;
  private final Supplier<KeysetSnapshot> held;
  private final KeyEncryptionKeys keyEncryptionKeys;
  private final Purpose purpose;
  private final References references;
  private final Databases databases;

  private final RegisteredData registered;
  private final Uniqueness uniqueness;
  private final Inquiries inquiries;
  private final StepCondition steps;
  private final Supplier<Duration> settlingTime;
  private final Function<Duration, Optional<Instant>> olderKeyInUseUntil;
  private volatile DataReencryption reencryption = DataReencryption.NONE;
  private volatile Runnable counter = () -> {};

  private volatile Runnable afterRun = () -> {};

  /**
   * Creates the data of a keyset, initially empty.
   *
   * @param held the keys in use
   * @param olderKeyInUseUntil until when an instance may not have noticed the last promotion
   * @param settlingTime how long a step of a unique index waits for all instances
   */
  public KeysetData(
      KeysetId keyset,
      PrimitiveFamily family,
      Supplier<KeysetSnapshot> held,
      OwnedDocuments documents,
      Function<Duration, Optional<Instant>> olderKeyInUseUntil,
      Supplier<Duration> settlingTime,
      Purpose purpose,
      Clock clock) {
    this.settlingTime = settlingTime;
    this.olderKeyInUseUntil = olderKeyInUseUntil;
    this.keyset = keyset;
    this.held = held;
    this.purpose = purpose;
    this.keyEncryptionKeys = documents.keyEncryptionKeys();
    LongSupplier generation = () -> held.get().generation();
    references = new References(keyset, clock);
    databases = new Databases(purpose);
    registered =
        new RegisteredData(
            keyset, generation, references, databases, documents.references(), clock);
    uniqueness = new Uniqueness(family, references, registered, clock);
    inquiries =
        new Inquiries(
            references,
            registered,
            databases,
            uniqueness,
            this::state,
            generation,
            key -> reencryption.referencesRemain(key));
    steps = new StepCondition(uniqueness, this::runs);
  }

  /** The condition of the steps of a keyset whose indexes have next columns. */
  public StepCondition steps() {
    return steps;
  }

  @Override
  public List<ColumnPair> pairs() {
    return uniqueness.pairs();
  }

  @Override
  public boolean rejectsDuplicates() {
    return rotatesInSteps() && obstacleToStep().isEmpty();
  }

  @Override
  public Map<String, OlderRows> uniqueColumns() {
    return uniqueness.columns(metadata());
  }

  @Override
  public boolean searchesMissOlderRows() {
    return uniqueness.searchesMissOlderRows(metadata());
  }

  @Override
  public boolean mayUseCompromisedKey() {
    return CompromisedKeys.mayBeUsedBy(this);
  }

  /** What the tables with a next column objected to a step when they were last asked. */
  public Optional<Block> obstacleToStep() {
    return uniqueness.obstacleToStep();
  }

  /** Whether indexes have next columns, and no other unique index prevents their rotation. */
  public boolean rotatesInSteps() {
    return uniqueness.rotatesInSteps();
  }

  @Override
  public Duration settlingTime() {
    return settlingTime.get();
  }

  /** The way to the two questions, before a step is taken. */
  public Inquiries ask() {
    return inquiries;
  }

  /** The keys that recently had references, or could not be counted. */
  public Set<Long> neededKeys() {
    return references.found();
  }

  /** The keys that do not end automatically. */
  public Set<Long> keysThatStay() {
    return Stream.concat(neededKeys().stream(), keptWithoutCount()).collect(Collectors.toSet());
  }

  /**
   * Returns the keys that a restore has kept without a count. Only an operator can know that no
   * data needs them.
   */
  private Stream<Long> keptWithoutCount() {
    return metadata().keys().stream()
        .filter(key -> KeyLife.isKept(key) && key.destruction() == null && isEmpty())
        .map(KeyMetadata::id);
  }

  /** Why a key cannot end on this instance, as of the last read. */
  public Optional<Block> obstacleToEnding(long key) {
    return registered.obstacleToEnding(state(key));
  }

  private KeyState state(long key) {
    return metadata().state(key).orElse(KeyState.DESTROYED);
  }

  /** The databases of this instance's columns. */
  public Databases databases() {
    return databases;
  }

  /** Asks the databases for their names and stores those, unless that is done. Never throws. */
  public void identifyDatabases() {
    if (!databases.areIdentified() && databases.identify().isEmpty()) {
      registered.follow();
    }
  }

  /** What prevents a rotation without force, as of the last queries. */
  public Optional<Block> obstacleToRotating() {
    return uniqueness.obstacle();
  }

  /** Whether a forced rotation may break a unique index, which may be newer than the last query. */
  public boolean mayBeUnique() {
    return uniqueness.hasColumns() || uniqueness.obstacle().isPresent();
  }

  @Override
  public Optional<Instant> olderOutputsUntil(Duration atLeast) {
    return uniqueness.matters() ? olderKeyInUseUntil.apply(atLeast) : Optional.empty();
  }

  /** Whether anything counts all references to the keyset, so that a count of 0 is evidence. */
  public boolean isCounted() {
    return references.areCounted();
  }

  @Override
  public List<KeysetStatus.Data> status() {
    return references.listed().values().stream()
        .map(
            it ->
                new KeysetStatus.Data(
                    it.name(), it.unique() != null, it.acceptsPlaintext(), it.writesPlaintext()))
        .toList();
  }

  @Override
  public Map<Long, KeysetStatus.References> lastCounts() {
    Map<Long, KeysetStatus.References> counts = references.counts(keysWithData());
    // after a recovery, rows may be ahead of the store; a next column always is
    metadata()
        .spare()
        .map(KeyMetadata::id)
        .filter(spare -> pairs().isEmpty())
        .ifPresent(
            spare ->
                Optional.ofNullable(references.counts(List.of(spare)).get(spare))
                    .filter(rows -> rows.count() > 0)
                    .ifPresent(rows -> counts.put(spare, rows)));
    return counts;
  }

  /** Sets what {@link #countSoon()} does: it calls {@link #count()} on another thread. */
  public void countWith(Runnable inTheBackground) {
    counter = inTheBackground;
  }

  @Override
  public void countSoon() {
    if (isReencrypted()) {
      counter.run();
    }
  }

  @Override
  public boolean hasUnwatchedColumn() {
    return references.listed().values().stream()
        .anyMatch(it -> it.isColumn() && it.onePass() == null);
  }

  /** Counts the data of each key that may have some, for the status. */
  public void count() {
    count(ReferenceSource::isColumn);
  }

  /** Counts all references on request, including data that is not in a column. */
  public void countAll() {
    identifyDatabases();
    count(source -> true);
    if (reencryption.isAutomatic() && olderRows() > 0) {
      reencryption.wake();
    }
  }

  @Override
  public long olderRows() {
    return purpose == Purpose.SERVICE
        ? references.seenWithOlderKeys(
            references.listed().values().stream().filter(it -> it.unique() != null), metadata())
        : 0;
  }

  /**
   * Reads the progress of the last run, and counts all data. Returns what stays unknown.
   *
   * @param awaitsCount whether a step waits for a count. Until then, hidden rows are not a problem
   */
  public List<Problem> inspect(boolean awaitsCount) {
    List<Block> unknown = new ArrayList<>();
    try {
      attendedRun().ifPresent(AttendedRun::look);
    } catch (LatchkeyException ex) {
      unknown.add(References.failure("the progress of its re-encryption is unknown", ex));
    }
    countAll();
    unknown.addAll(references.uncounted(awaitsCount));
    return unknown.stream()
        .map(it -> COUNT_FAILED.of("%s", it.reason()).with(it.remedy()))
        .toList();
  }

  /** The re-encryption for a caller that drives it; empty if there is no data to re-encrypt. */
  public Optional<AttendedRun> attendedRun() {
    return reencryption instanceof AttendedRun run ? Optional.of(run) : Optional.empty();
  }

  private void count(Predicate<ReferenceSource> isCounted) {
    references.countForDisplay(keysWithData(), isCounted);
  }

  private List<Long> keysWithData() {
    return metadata().keys().stream()
        .filter(key -> key.state() != KeyState.PENDING && key.state() != KeyState.DESTROYED)
        .map(KeyMetadata::id)
        .toList();
  }

  /** Keeps keys in use from now on as long as the source counts references to them. */
  public void add(ReferenceSource source) {
    references.add(source);
  }

  /** Whether this instance counts no data for the keyset. */
  public boolean isEmpty() {
    return references.isEmpty();
  }

  /** Reads the names of the data that any instance has registered. Empty if the store fails. */
  public Optional<ReferenceNames.Names> storedNames() {
    return registered.stored();
  }

  /**
   * Records whether the rows of a column need its former converter. Never throws because of the
   * store: the next refresh tries again.
   */
  public void noteConverter(String column, boolean isNeeded) {
    registered.noteConverter(column, isNeeded);
  }

  /** Adds the names of data from the store that the keyset was moved out of. */
  public void inherit(ReferenceNames.Names names) {
    registered.inherit(names);
  }

  /**
   * Declares that all data was added. Until then, no key ends.
   *
   * @return whether there are names for {@link #follow()} to store
   */
  public boolean complete() {
    registered.complete();
    return registered.hasNames();
  }

  /**
   * Stores the names of this instance's data and reads those of all, unless that is done. Never
   * throws because of the store: the next refresh tries again.
   */
  public void follow() {
    inquiries.postponing().follow();
  }

  public void reencryptWith(DataReencryption reencryption) {
    this.reencryption = reencryption;
  }

  @Override
  public DataReencryption runs() {
    return reencryption;
  }

  /** {@linkplain DataReencryption#start Starts} a run, or refuses if there is no data for it. */
  public void reencrypt(String by, @Nullable Long rate) {
    if (!isReencrypted()) {
      throw new Block(
              "no stored data is registered for re-encryption",
              "Add dev.latchkey:latchkey-reencryption, and declare a bean of type Reencryption for each"
                  + " column that is encrypted with the keyset.")
          .refusal(keyset);
    }
    reencryption.start(by, rate);
  }

  /**
   * Starts to decrypt the data that is written as plaintext, and no other data.
   *
   * @return the risk of doing so
   */
  public String decrypt(boolean force, String by, @Nullable Long rate) {
    String names = String.join(", ", writtenAsPlaintext());
    if (!isReencrypted() || names.isEmpty()) {
      throw new Block(
              "no column is written as plaintext on this instance",
              "Deploy the column with Plaintext.WRITE on all instances first.")
          .refusal(keyset);
    }
    if (!force) {
      throw new Block(
              "this would store the %s as %s".formatted(names, plainForm()),
              Remedy.act(Text.of("If all instances run with Plaintext.WRITE, add %s.", Text.FORCE)))
          .refusal(keyset);
    }
    reencryption.decrypt(by, rate);
    return ("Keyset %s: the database, its logs and its backups get the %s as %s. An"
            + " instance without Plaintext.WRITE still encrypts the rows that it saves")
        .formatted(keyset.name(), names, plainForm());
  }

  /** What the columns in the mode write store: plaintext, the text of their converters, or both. */
  public String plainForm() {
    return writtenAsPlaintext().stream()
        .map(reencryption::converterOf)
        .map(converter -> converter.map("the text of "::concat).orElse("plaintext"))
        .distinct()
        .sorted()
        .collect(Collectors.joining(" or "));
  }

  public WayBack wayBack() {
    return new WayBack(reencryption, lastCounts().values());
  }

  private List<String> writtenAsPlaintext() {
    return references.listed().values().stream()
        .filter(ReferenceSource::writesPlaintext)
        .map(ReferenceSource::name)
        .toList();
  }

  /** Stores the names of all known data again, since a backup of the store may lack some. */
  public void restoreNames() {
    registered.exchange();
  }

  /**
   * Removes the stored name of data, so that keys can be destroyed without counting that data.
   *
   * @throws dev.latchkey.key.rotation.RotationRefusedException unless the name is stored, and this
   *     instance lacks the data
   */
  public void forget(@Nullable String name, String by) {
    identifyDatabases();
    registered.forget(name, by);
  }

  /**
   * Why the names of the data, or the progress of a re-encryption, could not be read or written.
   */
  public List<LatchkeyException> failures() {
    return Stream.concat(
            Stream.ofNullable(registered.failure()), Stream.ofNullable(reencryption.failure()))
        .toList();
  }

  /** Lists the problems of the data. */
  public List<Problem> attention() {
    List<Problem> problems = new ArrayList<>();
    registered.attention().ifPresent(problems::add);
    registered.sharing().ifPresent(problems::add);
    uniqueness.attention().ifPresent(problems::add);
    Optional<Problem> lost = uniqueness.lostRotation(metadata(), reencryption.status());
    lost.ifPresent(problems::add);
    List<String> plain = writtenAsPlaintext();
    if (!plain.isEmpty()) {
      Problem written =
          PLAINTEXT_WRITTEN
              .of("the %s are written as %s", String.join(" and the ", plain), plainForm())
              .act(
                  "When all instances run with Plaintext.WRITE, take the next step that `latchkey encrypt-column` prints.");
      problems.add(wayBack().nextStep(plain).map(written::with).orElse(written));
    }
    for (KeyMetadata key : metadata().keys()) {
      references.last(key.id()).flatMap(found -> attention(key, found)).ifPresent(problems::add);
    }
    keptWithoutCount()
        .map(
            key ->
                KEY_RESTORED
                    .of(
                        "%s was destroyed and has been restored, and Latchkey counts no data for it",
                        Text.key(key))
                    .act(
                        "Restart the instances that show it as DESTROYED, replace the data that was encrypted or signed with it, then destroy it.")
                    .send(Request.destroy(key)))
        .forEach(problems::add);
    reencryption.attention().stream()
        .filter(it -> lost.isEmpty() || !UnguardedRows.areReportedBy(it))
        .forEach(problems::add);
    return problems;
  }

  private static Optional<Problem> attention(KeyMetadata key, Found found) {
    if (key.destruction() != null) {
      return Optional.empty(); // shown as an open destruction
    }
    Block block = found.block();
    if (found.failed()) {
      return Optional.of(COUNT_FAILED.of("%s", block.reason()).with(block.remedy()));
    }
    return StrandedData.problem(key, block.reason());
  }

  @Override
  public KeysetMetadata metadata() {
    return held.get().metadata();
  }

  /** Changes nothing, so that it needs no lock: a refresh reports a rollback. */
  @Override
  public boolean isStoredIn(KeysetStore store) {
    return successorIn(store).isPresent();
  }

  @Override
  public boolean isCurrentIn(KeysetStore store) {
    return successorIn(store).map(IndexKeys::of).equals(Optional.of(IndexKeys.of(metadata())));
  }

  private Optional<KeysetMetadata> successorIn(KeysetStore store) {
    KeysetSnapshot inUse = held.get();
    try {
      return new KeysetRepository(store, keyEncryptionKeys)
          .load(keyset, inUse)
          .filter(it -> it.snapshot().succeeds(inUse))
          .map(it -> it.snapshot().metadata());
    } catch (RolledBackException | UnopenedDocumentException ex) {
      return Optional.empty();
    }
  }

  @Override
  public Set<String> missingData() {
    return registered.missing().entrySet().stream()
        .filter(each -> each.getValue() != Kind.COUNTED)
        .map(each -> each.getKey())
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public Set<String> ownData() {
    return references.listed().keySet();
  }

  @Override
  public void readData() {
    registered.exchange();
    if (registered.failure() instanceof StoreUnavailableException outage) {
      throw outage;
    }
  }

  @Override
  public void reencrypted() {
    references.expire();
  }

  /** Sets what {@link #rowsRead()} does. */
  public void onRowsRead(Runnable listener) {
    afterRun = listener;
  }

  @Override
  public void rowsRead() {
    references.rowsMoved();
    afterRun.run();
  }

  @Override
  public void proceed() {
    steps.proceed();
  }
}
