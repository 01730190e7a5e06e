package dev.latchkey.store.internal;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The imports that startup had to leave out. They stay so until the configuration changes. */
public final class ImportProblems implements ProblemSource {

  private static final ProblemKind IMPORT_IGNORED = ProblemKind.warning("import-ignored");

  private final List<String> texts = new CopyOnWriteArrayList<>();

  public void add(String problem) {
    texts.add(problem);
  }

  @Override
  public List<Problem> problems() {
    return texts.stream().map(IMPORT_IGNORED::problem).toList();
  }
}
