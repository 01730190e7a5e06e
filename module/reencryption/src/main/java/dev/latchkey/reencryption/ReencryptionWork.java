package dev.latchkey.reencryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.TablePass.Member;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What one instance does from its claim on: it re-encrypts one table after another. */
final class ReencryptionWork implements Runnable {

  private static final Logger logger = LoggerFactory.getLogger(ReencryptionWork.class);

  private static final double NANOS = 1e9;

  /** Resuming after hidden rows would skip them once they are visible. */
  private static final Position FROM_THE_START = Position.of("visible rows", null);

  private final List<Reencryption<?>> data;
  private final Map<Part<?>, Long> writtenEarlier = new HashMap<>();

  /** The parts that the pass of an earlier part has completed, until the position reaches them. */
  private final Map<Part<?>, Member<?>> finished = new HashMap<>();

  /** The later parts that the current pass is going to complete. */
  private List<Member<?>> finishing = List.of();

  private long doneBefore;
  private final long startedAt = System.nanoTime();
  private final RunGates gates = new RunGates(this::isStopped);
  private final Throttle throttle = new Throttle(System::nanoTime);
  private RunHolds<Part<?>> holds = RunHolds.none();
  private FailedParts failed;
  private @Nullable LatchkeyException hidden;
  private volatile JobProgress progress;
  private volatile List<String> fills = List.of();
  private volatile boolean overtaken;
  private volatile boolean stopped;
  private volatile boolean ended;

  /**
   * @param earlier how far other instances have come
   */
  ReencryptionWork(List<Reencryption<?>> data, JobProgress earlier) {
    this.data =
        data.stream()
            .sorted(Comparator.comparing(Reencryption::what))
            .flatMap(Reencryption::inOrder)
            .toList();
    this.doneBefore = earlier.done();
    this.progress = earlier;
    this.failed = new FailedParts(earlier.position());
  }

  @Override
  public void run() {
    run(() -> {});
  }

  /** Whatever happens is part of the progress. Kotlin throws checked exceptions from any method. */
  void run(Runnable preparation) {
    try {
      preparation.run();
      if (!runAll(parts())) {
        throw new CancellationException(); // by a stop, or else by the application's code
      }
      progress = progress.completed();
    } catch (Throwable ex) {
      if (!stopped) {
        fail(ex);
      }
    } finally {
      ended = true;
    }
  }

  private void fail(Throwable ex) {
    String reason = FailureCauses.reasonOf(ex);
    String fix =
        ex instanceof LatchkeyException known && known.getCause() == null
            ? ". " + known.action()
            : "";
    logger.warn("Re-encryption is interrupted, and resumes later: {}{}", reason, fix);
    progress = progress.interrupted(reason);
  }

  /** Lists all columns, with the numbers of their rows if those are known. */
  private static JobProgress counted(JobProgress progress, List<Part<?>> parts) {
    JobProgress all = progress;
    boolean isNew = progress.columns().isEmpty();
    Long total = 0L;
    Function<Part<?>, OptionalLong> totals = CountsByTable.totals(parts);
    for (Part<?> each : parts) {
      OptionalLong rows = total == null ? OptionalLong.empty() : totals.apply(each);
      total = total != null && rows.isPresent() ? Long.valueOf(total + rows.getAsLong()) : null;
      if (isNew) {
        all = all.plus(unread(each.data(), rows.isPresent() ? rows.getAsLong() : null));
      }
    }
    return all.counted(total);
  }

  private static DataProgress unread(Reencryption<?> data, @Nullable Long total) {
    return new DataProgress(
        data.what(), data.table(), data.decrypts(), total, 0, 0, 0, List.of(), List.of());
  }

  /**
   * Returns the triggers that the updates of some parts of a table fire. Returns null if they are
   * unknown, which does not interrupt the run.
   */
  private static @Nullable List<String> triggers(List<Part<?>> parts) {
    try {
      return parts.stream().flatMap(it -> it.rows().triggers().stream()).distinct().toList();
    } catch (Exception ex) {
      logger.warn(
          "The triggers of the {} are unknown: {}",
          parts.get(0).rows().what(),
          ex.getClass().getName());
      return null;
    }
  }

  private List<Part<?>> parts() {
    List<Part<?>> parts = new ArrayList<>();
    CRC32 tenants = new CRC32();
    data.forEach(each -> addParts(each, tenants, parts));
    return parts;
  }

  /** A name has a checksum of the tenants so far, so that resuming skips none that was added. */
  private static <I> void addParts(Reencryption<I> data, CRC32 tenants, List<Part<?>> parts) {
    for (Rows<I> rows : data.rows()) {
      String name = rows.what();
      if (!name.equals(data.what())) {
        tenants.update(name.getBytes(UTF_8));
      }
      long sum = tenants.getValue();
      parts.add(new Part<>(data, rows, sum == 0 ? name : name + " #" + Long.toHexString(sum)));
    }
  }

  /** Hidden rows and tables that fail do not hold up the others, but the work is not complete. */
  private boolean runAll(List<Part<?>> parts) throws Exception {
    Position reached = failed.start();
    SharedRows shared = new SharedRows(parts);
    if (reached != null && !parts.isEmpty() && reached.equals(allVisibleDone())) {
      for (Part<?> each : parts) {
        each.rows()
            .hidden("read")
            .or(() -> holds.leftIn(each, shared.inTableOf(each)).map(RunHolds.Left::reason))
            .ifPresent(ReencryptionWork::stillHidden);
      }
    }
    int last =
        reached == null ? -1 : parts.stream().map(Part::name).toList().indexOf(reached.data());
    if (last < 0) {
      progress = JobProgress.NONE;
      doneBefore = 0;
      failed = new FailedParts(null);
    }
    holds.examine(
        parts.stream()
            .skip(Math.max(0, last))
            .map(shared::inTableOf)
            .filter(table -> !table.isEmpty())
            .distinct()
            .toList(),
        underWay(progress, failed.hadFailures()));
    if (progress.total() == null) {
      progress = counted(progress, parts);
    }
    for (int i = Math.max(0, last); i < parts.size(); i++) {
      Position from =
          i == last && reached != null ? reached : Position.of(parts.get(i).name(), null);
      if (!attempt(parts, i, from, shared)) {
        return false;
      }
    }
    Exception failure = failed.first();
    if (failure != null) {
      progress = progress.at(failed.listedIn(requireNonNull(progress.position())));
      throw failure;
    }
    if (hidden != null) {
      progress = progress.at(allVisibleDone());
      throw hidden;
    }
    return true;
  }

  /** A table that the previous attempt may have left out is not under way because others are. */
  private static Predicate<List<Part<?>>> underWay(JobProgress earlier, boolean hadFailures) {
    return table ->
        hadFailures
            ? earlier.columns().stream()
                .anyMatch(it -> it.changed() > 0 && it.table().equals(table.get(0).data().table()))
            : earlier.reencrypted() > 0;
  }

  /** Returns false if the work is stopped. */
  private boolean attempt(List<Part<?>> parts, int place, Position position, SharedRows shared) {
    Part<?> part = parts.get(place);
    Exception first = failed.first();
    if (first != null && failed.places().anyMatch(each -> waitsFor(part, parts.get(each)))) {
      failed.add(place, first);
      return true;
    }
    if (first == null && hidden == null) {
      progress = progress.at(position);
    }
    try {
      if (failed.isFinished(place)) {
        return true;
      }
      // a pass also writes the other columns of its table
      holds.require(shared.inTableOf(part));
      shared.inTableOf(part).forEach(each -> gates.require(each.rows(), each.data().decrypts()));
      Member<?> done = finished.remove(part);
      boolean isComplete = done == null ? run(part, position, shared) : credit(done);
      if (isComplete) {
        gates.finish(part.rows(), part.data().decrypts());
      }
      return isComplete;
    } catch (Exception ex) {
      failed.add(place, ex);
      return !stopped;
    }
  }

  private static boolean waitsFor(Part<?> part, Part<?> other) {
    return !part.data().equals(other.data())
        && part.data().inOrder().anyMatch(other.data()::equals);
  }

  private static void stillHidden(LatchkeyException reason) {
    throw reason;
  }

  /** Saves reading all tables again on each retry, until a key or the visibility changes. */
  private Position allVisibleDone() {
    List<Long> keys = data.stream().map(Reencryption::primaryKeyId).distinct().toList();
    return Position.of("visible rows, with keys " + keys, null);
  }

  private <I> boolean run(Part<I> part, Position position, SharedRows shared) {
    Rows<I> rows =
        gates.reviewed(part.data().ordered(part.rows(), position), part.data().decrypts());
    Object after = rows.idAt(position);
    Run<I> run = part.data().start(rows, after);
    run.inJob(writtenEarlier.getOrDefault(part, 0L), /* isLast= */ true);
    List<String> triggers = triggers(shared.inTableOf(part));
    List<Member<I>> members =
        failed.first() == null && rows instanceof Rows.OfColumn<I> column
            ? shared.pass(part, column, run, gates, finished.keySet())
            : List.of();
    List<Member<I>> later = members.stream().skip(1).toList();
    holds.leftIn(part, shared.inTableOf(part)).ifPresent(run::leave);
    // a trigger may change rows that the pass has left behind, so a second pass checks them
    Predicate<Member<I>> isLast =
        it -> after == null && (List.of().equals(triggers) || writtenEarlier.containsKey(it.part));
    later.forEach(it -> it.run.inJob(writtenEarlier.getOrDefault(it.part, 0L), isLast.test(it)));
    Consumer<Progress<I>> listener =
        reporter(part, rows, run, later, triggers).andThen(delay(part, later, shared));
    if (later.isEmpty()) {
      return part.data().finish(run, listener).complete();
    }
    finishing = List.copyOf(later.stream().filter(isLast).toList());
    try {
      boolean isComplete = new TablePass<>(members).toEnd(part.data().batch(), listener).complete();
      finishing.stream().filter(it -> !it.hasLeft()).forEach(it -> finished.put(it.part, it));
      return isComplete;
    } finally {
      finishing = List.of();
      later.forEach(it -> writtenEarlier.merge(it.part, it.run.written(), Long::sum));
    }
  }

  /**
   * Adds the rows of a finished part only now: an instance that resumes at an earlier position
   * reads them again. What it has written is part of the progress already.
   */
  private <I> boolean credit(Member<I> done) {
    Progress<I> all = done.run.end(true);
    reporter(done.part, done.rows, done.run, List.of(), triggers(List.of(done.part)))
        .accept(new Progress<>(all.position(), true, all.read(), 0, 0, all.failed(), Map.of()));
    return !stopped;
  }

  private <I> Consumer<Progress<I>> reporter(
      Part<?> part, Rows<I> rows, Run<I> run, List<Member<I>> later, @Nullable List<String> found) {
    if (hidden == null && run.hidden() != null) {
      hidden = run.hidden();
      progress = progress.at(FROM_THE_START);
    }
    JobProgress before = progress;
    DataProgress column = unread(part.data(), 0L);
    List<String> triggers = found == null ? List.of() : found;
    return more -> {
      if (more.overtaken() > 0
          || later.stream().anyMatch(it -> it.run.progress(false).overtaken() > 0)) {
        overtaken = true;
      }
      Position reached =
          hidden == null ? rows.position(part.name(), more.position()) : FROM_THE_START;
      Map<String, Long> written = new HashMap<>();
      later.forEach(each -> written.put(each.part.data().what(), each.run.written()));
      progress =
          failed.first() == null
              ? withRate(
                  before
                      .plus(more, reached, /* rate= */ 0)
                      .plus(column.reached(more, run.failures(), triggers))
                      .plusWritten(written, triggers))
              : before.plusReencrypted(more);
    };
  }

  private <I> Consumer<Progress<I>> delay(Part<I> part, List<Member<I>> later, SharedRows shared) {
    long written =
        Stream.concat(Stream.of(part), later.stream().map(it -> it.part))
            .mapToLong(it -> writtenEarlier.getOrDefault(it, 0L))
            .sum();
    var delay = throttle.forPass(Math.max(1, shared.inTableOf(part).size()), written);
    return more -> {
      delay.accept(
          Stream.concat(Stream.of(more), later.stream().map(it -> it.run.progress(false)))
              .toList());
      if (stopped) {
        Thread.currentThread().interrupt();
      }
    };
  }

  /**
   * Ends the work after the current batch. An interrupt in the middle of one could close more than
   * a connection: H2 closes its whole file.
   */
  void stop() {
    stopped = true;
    throttle.stop();
  }

  /** Sets what may keep this work from its tables. Must precede {@link #run}. */
  void obey(RunHolds<Part<?>> tables) {
    holds = tables;
  }

  /** Sets the most rows per second from now on. 0 means no limit. */
  void limit(long rate) {
    throttle.limit(rate);
  }

  boolean isStopped() {
    return stopped;
  }

  /** The progress lacks the values of later columns that have needed no change. */
  private JobProgress withRate(JobProgress reached) {
    long unchanged =
        Stream.concat(finished.values().stream(), finishing.stream())
            .mapToLong(it -> it.run.unchanged())
            .sum();
    long done = reached.done() + unchanged - doneBefore;
    return reached.doing(done * NANOS / Math.max(1, System.nanoTime() - startedAt));
  }

  JobProgress progress() {
    return progress;
  }

  void fill(List<String> indexes) {
    fills = indexes;
  }

  /** The columns of indexes that could not be searched when the work began. */
  List<String> fills() {
    return fills;
  }

  /** Whether a row that needed a change was left, because another writer changed it first. */
  boolean wasOvertaken() {
    return overtaken;
  }

  boolean hasEnded() {
    return ended;
  }

  /**
   * The tables that fail in one attempt of a job, by their places in its order. The job continues
   * with the others, but resumes at the first of them. Its position also lists them all, so that
   * the next attempt does not read the others again while that one still fails.
   */
  private static final class FailedParts {

    private static final Pattern LISTED = Pattern.compile("(.*) \\(unfinished: ([\\d, ]+)\\)");

    private final @Nullable Set<Integer> earlier;
    private final @Nullable Position start;
    private final SortedSet<Integer> places = new TreeSet<>();
    private @Nullable Exception first;

    /**
     * @param reached where the previous attempt ended
     */
    FailedParts(@Nullable Position reached) {
      Matcher listed = LISTED.matcher(reached == null ? "" : reached.data());
      if (reached != null && listed.matches()) {
        this.start = reached.in(listed.group(1));
        this.earlier =
            Set.copyOf(Stream.of(listed.group(2).split(", ")).map(Integer::valueOf).toList());
      } else {
        this.start = reached;
        this.earlier = null;
      }
    }

    /** Where this attempt resumes. */
    @Nullable Position start() {
      return start;
    }

    /** Whether the previous attempt has finished a table that follows one which still fails. */
    boolean isFinished(int place) {
      return first != null && earlier != null && !earlier.contains(place);
    }

    /** Whether a table has failed in the previous attempt. */
    boolean hadFailures() {
      return earlier != null;
    }

    void add(int place, Exception failure) {
      places.add(place);
      if (first == null) {
        first = failure;
      }
    }

    Stream<Integer> places() {
      return places.stream();
    }

    @Nullable Exception first() {
      return first;
    }

    /** The position of the first failure, once all other tables are finished. */
    Position listedIn(Position failure) {
      String list = String.join(", ", places.stream().map(String::valueOf).toList());
      return failure.in("%s (unfinished: %s)".formatted(failure.data(), list));
    }
  }
}
