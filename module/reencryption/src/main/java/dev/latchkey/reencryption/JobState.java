package dev.latchkey.reencryption;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.latchkey.internal.JsonDocuments;
import dev.latchkey.internal.problem.Text;
import dev.latchkey.key.rotation.KeyAction;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.KeysetStatus.Reencryption.Failure;
import dev.latchkey.key.rotation.internal.data.RunState.Claim;
import dev.latchkey.key.rotation.internal.data.RunState.Phase;
import dev.latchkey.reencryption.internal.jdbc.RegisteredColumn;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A requested re-encryption, as stored next to the keyset. The time of each write is its heartbeat.
 *
 * @param by who requested it
 * @param instance the instance that has claimed it; null if any may
 * @param heartbeat how often that instance writes
 * @param scope what the progress refers to; null if a version that does not know it wrote last
 * @param decrypts the names of the data that it decrypts; empty if it re-encrypts
 * @param earlier the columns in which rows had failed when it was requested
 * @param fills the columns of indexes whose searches were refused when an instance began its work
 * @param rate the most rows per second, also for later runs; null without a limit
 * @param rateKey the key that was active when the rate was set; null if an earlier run had the rate
 */
record JobState(
    int format,
    String by,
    Instant startedAt,
    @Nullable String instance,
    Duration heartbeat,
    JobProgress progress,
    @Nullable Scope scope,
    List<String> decrypts,
    List<DataProgress> earlier,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> fills,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long rate,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long rateKey) {

  private static final JsonMapper JSON = new JsonMapper();

  private static final int FORMAT = 1;

  /** That of an unfinished decryption, which an older version would resume by encrypting. */
  private static final int DECRYPTING = 2;

  /** How many heartbeats may be missed until another instance takes over. */
  private static final int MISSED = 3;

  /** A heartbeat further in the future was written before the store's clock was set back. */
  static final Duration MAX_AHEAD = Duration.ofMinutes(10);

  /**
   * Holds the claim of a paused run. The name of an instance has a slash or a space. A pause is
   * stored as a claim that does not expire: its heartbeat is a century, and its problem is "paused
   * by NAME at TIME".
   */
  private static final String PAUSED = "paused";

  private static final Duration CENTURY = Duration.ofDays(36_500);

  private static final Pattern PAUSE = Pattern.compile("(paused by .* at )(.*)");

  JobState {
    Objects.requireNonNull(by);
    Objects.requireNonNull(startedAt);
    Objects.requireNonNull(heartbeat);
    Objects.requireNonNull(progress);
    decrypts = decrypts == null ? List.of() : List.copyOf(decrypts);
    earlier = earlier == null ? List.of() : List.copyOf(earlier);
    fills = fills == null || progress.complete() ? List.of() : List.copyOf(fills);
    format = decrypts.isEmpty() || progress.complete() ? FORMAT : DECRYPTING;
  }

  JobState(
      int format,
      String by,
      Instant startedAt,
      @Nullable String instance,
      Duration heartbeat,
      JobProgress progress,
      @Nullable Scope scope) {
    this(
        format, by, startedAt, instance, heartbeat, progress, scope, List.of(), List.of(),
        List.of(), null, null);
  }

  /**
   * What a re-encryption works on.
   *
   * @param key the key that was active when it began. A decryption keeps the key of the last
   *     complete re-encryption, or has 0.
   * @param data a digest of the names of the data of the instance that began it
   * @param skipped the names of data that no instance has done for this request; null until an
   *     instance has done all of its own
   * @param plain the names of the data that it leaves as plaintext
   * @param stage null unless an index has a next column
   */
  record Scope(
      long key,
      String data,
      @Nullable List<String> skipped,
      List<String> plain,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Stage stage) {

    Scope {
      Objects.requireNonNull(data);
      skipped = skipped == null ? null : List.copyOf(skipped);
      plain = plain == null ? List.of() : List.copyOf(plain);
    }

    Scope(long key, String data, @Nullable List<String> skipped) {
      this(key, data, skipped, List.of(), null);
    }
  }

  static JobState requested(String by, Instant now) {
    return new JobState(FORMAT, by, now, null, Duration.ZERO, JobProgress.NONE, null);
  }

  /** The same request, which remembers the failed rows and the rate of the previous one. */
  JobState following(@Nullable JobState last) {
    List<DataProgress> failed = last == null ? List.of() : last.failing();
    return new JobState(
        format,
        by,
        startedAt,
        instance,
        heartbeat,
        progress,
        scope,
        decrypts,
        failed,
        fills,
        last == null ? null : last.rate,
        null);
  }

  /** The same request with a rate that an operator sets while this key is active. 0 removes it. */
  JobState limitedTo(long rowsPerSecond, long key) {
    boolean isLimited = rowsPerSecond > 0;
    return new JobState(
        format,
        by,
        startedAt,
        instance,
        heartbeat,
        progress,
        scope,
        decrypts,
        earlier,
        fills,
        isLimited ? rowsPerSecond : null,
        isLimited ? key : null);
  }

  /**
   * The same request with a claim that never expires. Earlier releases obey it too: the claim stops
   * their worker, and the problem lets an operator claim the run.
   */
  JobState paused(String actor, Instant now) {
    String note = "paused by %s at %s".formatted(actor, now.truncatedTo(ChronoUnit.SECONDS));
    return claimedBy(PAUSED, CENTURY).with(progress.interrupted(note));
  }

  @JsonIgnore
  boolean isPaused() {
    return PAUSED.equals(instance);
  }

  Phase phase() {
    if (progress.complete()) {
      return Phase.ENDED;
    }
    if (isPaused()) {
      return Phase.PAUSED;
    }
    if (progress.problem() != null) {
      return Phase.INTERRUPTED;
    }
    return LateWriters.isBetweenPasses(this) ? Phase.BETWEEN_PASSES : Phase.OPEN;
  }

  /** The claim as an instance sees it that does not work on the run. */
  Claim claim(Duration age) {
    if (progress.complete() || isPaused() || instance == null) {
      return Claim.NONE;
    }
    return isClaimable(age) ? Claim.EXPIRED : Claim.ELSEWHERE;
  }

  /** Who has paused it and when, such as {@code paused by alice at TIME}. */
  Text pause() {
    Matcher note = PAUSE.matcher(String.valueOf(progress.problem()));
    try {
      return note.matches()
          ? Text.of("%s%s", note.group(1), Instant.parse(note.group(2)))
          : Text.of("paused");
    } catch (DateTimeParseException ex) {
      return Text.valueOf(note.group());
    }
  }

  /** The same request for a decryption, which does not change whether a re-encryption is due. */
  JobState decrypting(List<String> names, @Nullable JobState last) {
    Scope done =
        last != null && last.progress.complete() && last.skipped().isEmpty() ? last.scope : null;
    Scope own = new Scope(done == null ? 0 : done.key(), names.toString(), null, names, null);
    return new JobState(
        format, by, startedAt, instance, heartbeat, progress, own, names, earlier, fills, rate,
        rateKey);
  }

  boolean decryptsData() {
    return !decrypts.isEmpty();
  }

  /** The columns with failed rows: those of this run, and those that it has not finished. */
  List<DataProgress> failing() {
    List<DataProgress> own =
        progress.columns().stream()
            .filter(each -> progress.complete() || each.failed() > 0)
            .toList();
    Set<String> judged = own.stream().map(DataProgress::name).collect(Collectors.toSet());
    return Stream.concat(
            own.stream(), earlier.stream().filter(each -> !judged.contains(each.name())))
        .filter(each -> each.failed() > 0)
        .toList();
  }

  JobState claimedBy(@Nullable String claimant, Duration interval) {
    return new JobState(
        format, by, startedAt, claimant, interval, progress, scope, decrypts, earlier, fills, rate,
        rateKey);
  }

  /** The same run in the name of another requester. */
  JobState takenOverBy(String requester) {
    return new JobState(
        format, requester, startedAt, instance, heartbeat, progress, scope, decrypts, earlier,
        fills, rate, rateKey);
  }

  JobState with(JobProgress reached) {
    return new JobState(
        format, by, startedAt, instance, heartbeat, reached, scope, decrypts, earlier, fills, rate,
        rateKey);
  }

  /** The same request, which is known to fill further indexes. */
  JobState filling(List<String> names) {
    List<String> all = Stream.concat(fills.stream(), names.stream()).distinct().toList();
    return new JobState(
        format, by, startedAt, instance, heartbeat, progress, scope, decrypts, earlier, all, rate,
        rateKey);
  }

  /** Empty if the run has finished that column. */
  Optional<RegisteredColumn.OpenRun> openIn(String name) {
    return progress.hasFinished(name)
        ? Optional.empty()
        : Optional.of(new RegisteredColumn.OpenRun(fills.contains(name)));
  }

  /** The same request, from the first row on. */
  JobState beginning(Scope next) {
    return new JobState(
        format,
        by,
        startedAt,
        instance,
        heartbeat,
        JobProgress.NONE,
        next,
        decrypts,
        failing(),
        fills,
        rate,
        rateKey);
  }

  /** The same, after an instance that lacks some data has done all of its own. */
  JobState lacking(Set<String> missing) {
    if (scope == null) {
      return this;
    }
    Collection<String> open = scope.skipped() != null ? scope.skipped() : missing;
    List<String> still = open.stream().filter(missing::contains).sorted().toList();
    return new JobState(
        format,
        by,
        startedAt,
        instance,
        heartbeat,
        progress,
        new Scope(scope.key(), scope.data(), still, scope.plain(), scope.stage()),
        decrypts,
        earlier,
        fills,
        rate,
        rateKey);
  }

  @Nullable Stage stage() {
    return scope == null ? null : scope.stage();
  }

  JobState staged(@Nullable Stage stage) {
    Scope next =
        scope == null
            ? null
            : new Scope(scope.key(), scope.data(), scope.skipped(), scope.plain(), stage);
    return new JobState(
        format, by, startedAt, instance, heartbeat, progress, next, decrypts, earlier, fills, rate,
        rateKey);
  }

  /** This state as it is read from a document of that time. */
  JobState storedAt(Instant time) {
    Stage stage = stage();
    return stage == null ? this : staged(stage.storedAt(time));
  }

  List<String> skipped() {
    return scope == null || scope.skipped() == null ? List.of() : scope.skipped();
  }

  static String lacks(List<String> skipped) {
    return "%s wait for an instance that declares this data".formatted(String.join(", ", skipped));
  }

  /**
   * Whether any instance may claim it.
   *
   * @param age time since the last heartbeat
   */
  boolean isClaimable(Duration age) {
    return !progress.complete()
        && !isPaused()
        && (instance == null
            || age.dividedBy(MISSED).compareTo(heartbeat) > 0
            || age.plus(MAX_AHEAD).isNegative());
  }

  /**
   * @param skipped the data that is still left out
   * @param hasChanged whether its key or the mode of a column has changed since it began
   * @param limit the rate that applies to the run
   */
  KeysetStatus.Reencryption status(List<String> skipped, boolean hasChanged, @Nullable Long limit) {
    boolean outdated = progress.complete() && hasChanged;
    boolean waits = progress.complete() && !skipped.isEmpty();
    Position position = progress.position();
    Long total = progress.total();
    return new KeysetStatus.Reencryption(
        by,
        startedAt,
        instance,
        position == null ? null : position.data(),
        progress.complete() && !waits && !outdated,
        progress.read(),
        progress.reencrypted(),
        progress.failed(),
        total == null || waits || outdated ? null : Math.max(0, total - progress.read()),
        progress.perSecond(),
        waits ? lacks(skipped) : progress.problem(),
        scope == null || decryptsData() ? null : Long.toString(scope.key()),
        outdated,
        (decryptsData() ? KeyAction.DECRYPT : KeyAction.REENCRYPT).text(),
        waits ? null : RowFigures.of(progress),
        progress.columns().stream()
            .flatMap(column -> column.failures().stream())
            .map(row -> new Failure(row.place().data(), row.id(), row.reason()))
            .toList(),
        progress.columns().stream()
            .flatMap(column -> column.triggers().stream())
            .distinct()
            .toList(),
        limit);
  }

  String write() {
    return JSON.writeValueAsString(this);
  }

  /**
   * Reads what {@link #write} wrote.
   *
   * @throws tools.jackson.core.JacksonException if it is something else
   */
  static JobState read(String content) {
    return JsonDocuments.required(JSON.readValue(content, JobState.class));
  }

  /** Whether it has a later format. Further fields alone change nothing that this version does. */
  static boolean isNewer(String content) {
    JsonNode stored = JSON.readTree(content);
    return stored.path("format").asInt(0)
        > (stored.path("decrypts").isEmpty() ? FORMAT : DECRYPTING);
  }
}
