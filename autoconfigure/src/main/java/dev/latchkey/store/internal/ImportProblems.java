package dev.latchkey.store.internal;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.internal.problem.Subject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The problems that startup found with imports. They remain until the configuration changes. */
public final class ImportProblems implements ProblemSource {

  private static final ProblemKind IMPORT_IGNORED = ProblemKind.warning("import-ignored");
  private static final ProblemKind IMPORT_UNCERTAIN = ProblemKind.warning("import-uncertain");

  private final List<Problem> found = new CopyOnWriteArrayList<>();

  /** Adds an import, or a setting of one, that startup had to leave out. */
  public void add(String problem) {
    found.add(IMPORT_IGNORED.reported(problem));
  }

  /** Adds a reason why a keyset may have imported the wrong key. */
  public void addDoubt(String keyset, String doubt) {
    found.add(IMPORT_UNCERTAIN.reported(doubt).about(Subject.keyset(keyset)));
  }

  @Override
  public List<Problem> problems() {
    return List.copyOf(found);
  }
}
