package dev.latchkey.internal.problem;

import dev.latchkey.LatchkeyException;
import java.util.List;

/**
 * The advice for stored values of a key that the application has never had. Such values are usually
 * intact, so their keys come first, and no run or deletion is advised until the keys are back.
 */
public final class MissingKeys {

  /** Why a value does not decrypt. A run stores this text with each such row. */
  public static final String REASON = "it needs a key that is missing from the keyset";

  /** A cause that no backup resolves, as a sentence without its period. */
  public static final String OTHER_APPLICATION =
      "If another application writes this column with its own keys, see Latchkey's docs/start/several-applications.md";

  private static final String MANUAL = "Latchkey's docs/stores/moving.md";

  /** How to get the keys back, and keep those that new rows need. */
  public static final Remedy REMEDY =
      Remedy.act(
              Text.of(
                  "Stop writes, and keep these rows as they are: usually only their keys are missing, as after a move or a restore."
                      + " "
                      + OTHER_APPLICATION
                      + "."
                      + " Check that this store is reachable and belongs to this database."
                      + " The keys may be in a backup file, in the previous store, or in the dump's table latchkey_keysets."
                      + " Without a backup file, load the dump into a scratch database, and run the action `backup` there, with a copy of the application."
                      + " Merge the file's keys with the new ones: `latchkey backup recover FILE --private-key KEY --profiles PROFILE --force --apply`."
                      + " Then follow the status, and resolve duplicates: see %s."
                      + " If an instance reports a frozen keyset, do not restart it, but %s to it.",
                  MANUAL,
                  Request.restore()))
          .risking(
              "Never overwrite latchkey_keysets or any other store with an older copy: you would lose all newer keys, and their rows.");

  /** The remedy of a problem that only follows from missing keys, such as unusable indexes. */
  public static final Remedy KEYS_FIRST =
      Remedy.act(
          Text.of("First get the missing keys of their values back, as the status describes."));

  /** How the remedy of a run's failed rows begins. The keys may have returned since the run. */
  public static final Text KEEP_ROWS =
      Text.of(
          "Keep the rows whose key was missing. If it is still missing, stop writes, and get it back as %s describes. Only then repeat the run.",
          MANUAL);

  private MissingKeys() {}

  /** The failure of one row in a run. */
  public static LatchkeyException failure() {
    return REMEDY.failure(fix -> new LatchkeyException(REASON, fix));
  }

  /** Whether a problem reports missing keys. */
  public static boolean areReportedBy(Problem problem) {
    return problem.remedy().text().equals(REMEDY.text());
  }

  /** Whether a problem can be resolved only after the one that reports missing keys. */
  public static boolean areAwaitedBy(Problem problem) {
    return problem.remedy().equals(KEYS_FIRST) || keepsRows(problem);
  }

  /** While keys are missing, removes the advice of runs that would fail without them. */
  static List<Problem> beforeRuns(List<Problem> problems) {
    return problems.stream().anyMatch(MissingKeys::areReportedBy)
        ? problems.stream().map(MissingKeys::withoutRun).toList()
        : problems;
  }

  private static Problem withoutRun(Problem problem) {
    if (keepsRows(problem)) {
      return problem.with(Remedy.act(problem.remedy().text()));
    }
    boolean isOfLostIndexes =
        problem.kind().equals(ProblemKind.KEY_UNUSABLE)
            && problem.remedy().equals(Remedy.act(Text.NONE).send(Request.reencrypt()));
    return isOfLostIndexes ? problem.with(KEYS_FIRST) : problem;
  }

  private static boolean keepsRows(Problem problem) {
    return problem.remedy().text().toString().startsWith(KEEP_ROWS.toString());
  }
}
