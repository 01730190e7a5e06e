package dev.latchkey.internal.problem;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The problems of an application. The endpoint, the page, health, the log and the meter only
 * present this list.
 */
public final class ProblemList {

  /** The name of its bean. A test slice has none, so a source then logs its own problems. */
  public static final String BEAN = "latchkeyProblems";

  private static final ProblemKind CHECK_FAILED = ProblemKind.warning("check-failed");

  private final Set<ProblemSource> sources;
  private final UnaryOperator<Problem> wording;
  private final List<Consumer<List<Problem>>> listeners = new CopyOnWriteArrayList<>();

  /**
   * A list whose advice fits the application.
   *
   * @param wording writes the requests of a problem in the form that operators can use
   */
  public ProblemList(Collection<? extends ProblemSource> sources, UnaryOperator<Problem> wording) {
    this.wording = wording;
    this.sources = new CopyOnWriteArraySet<>(sources);
  }

  /** Adds a source, unless the list has it. */
  public void add(ProblemSource source) {
    sources.add(source);
  }

  /** Passes each result of {@link #current()} to a listener, on the caller's thread. */
  public void onRead(Consumer<List<Problem>> listener) {
    listeners.add(listener);
  }

  /** The problems of all sources, the most urgent first. Sends no query and no request. */
  public List<Problem> current() {
    List<Problem> problems = peek();
    listeners.forEach(each -> each.accept(problems));
    return problems;
  }

  /** Returns the current problems without calling the listeners. */
  public List<Problem> peek() {
    List<Problem> all = sources.stream().flatMap(source -> problemsOf(source).stream()).toList();
    return Outages.merged(Repetitions.removedFrom(MissingKeys.beforeRuns(all))).stream()
        .map(wording)
        .sorted(urgency(all.stream().anyMatch(it -> it.kind().equals(ProblemKind.NOT_BACKED_UP))))
        .toList();
  }

  /**
   * A backup follows the problem that has caused the need for it, such as a compromise. It precedes
   * the move of data to keys that no backup has.
   */
  private static Comparator<Problem> urgency(boolean lacksBackup) {
    return Comparator.comparing(ProblemList::rank)
        .thenComparing(it -> !it.forbidsRestart())
        .thenComparing(it -> !MissingKeys.areReportedBy(it))
        .thenComparing(it -> !UnguardedRows.areReportedBy(it))
        .thenComparing(it -> lacksBackup && it.kind().equals(ProblemKind.COMPROMISED_DATA))
        .thenComparing(it -> it.kind().asksForBackup())
        .thenComparing(it -> it.remedy().waits());
  }

  /** The need to keep writes paused is only information, but precedes the warnings. */
  private static Severity rank(Problem problem) {
    return problem.kind().equals(UnguardedRows.WRITES_PAUSED)
        ? Severity.WARNING
        : problem.severity();
  }

  /** A source that fails hides no other source. Its exception's text may contain anything. */
  private static List<Problem> problemsOf(ProblemSource source) {
    try {
      return source.problems();
    } catch (RuntimeException ex) {
      StackTraceElement[] stack = ex.getStackTrace();
      return List.of(
          CHECK_FAILED
              .of(
                  "A check failed with %s in %s, so this list may be incomplete",
                  ex.getClass().getName(),
                  stack.length > 0 ? stack[0] : source.getClass().getName())
              .act("Correct that code, or report the failure if the code is Latchkey's."));
    }
  }
}
