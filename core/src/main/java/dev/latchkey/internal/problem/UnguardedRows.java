package dev.latchkey.internal.problem;

/**
 * The problem of rows that no unique constraint compares with new values. It is information while a
 * run proceeds, and critical otherwise.
 */
public final class UnguardedRows {

  public static final ProblemKind UNGUARDED = ProblemKind.critical("index-unguarded");

  public static final ProblemKind WRITES_PAUSED = ProblemKind.info("writes-paused");

  /** The same warning, as the risk of an action or of another problem. */
  public static final String RISK =
      "A unique index can accept duplicates until the re-encryption is complete and no row has failed. Keep writes paused until then.";

  private static final Remedy PAUSE =
      Remedy.act(
          Text.of("Keep writes paused until the re-encryption is complete and no row has failed."));

  private static final Remedy PAUSE_AND_RUN = PAUSE.send(Request.reencrypt());

  private UnguardedRows() {}

  /**
   * The problem while no run proceeds.
   *
   * @param rows such as {@code rows of customer.email that have no index yet}
   */
  public static Problem of(String rows) {
    return UNGUARDED.of("a unique index accepts duplicates of the %s", rows).with(PAUSE_AND_RUN);
  }

  /** What a result of {@link #of} becomes while a run proceeds. Other problems stay as they are. */
  public static Problem duringRun(Problem problem) {
    return problem.remedy().equals(PAUSE_AND_RUN)
        ? new Problem(problem.subject(), WRITES_PAUSED, problem.finding(), PAUSE, null)
        : problem;
  }

  public static boolean areReportedBy(Problem problem) {
    return problem.kind().equals(UNGUARDED) || problem.kind().equals(WRITES_PAUSED);
  }
}
