package dev.latchkey.store.internal;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemList;
import dev.latchkey.internal.problem.ProblemSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.BeanFactoryAware;

/** The problems that startup found with imports. They remain until the configuration changes. */
public final class ImportProblems implements ProblemSource, BeanFactoryAware {

  public static final ProblemKind IMPORT_IGNORED = ProblemKind.warning("import-ignored");

  private final List<Problem> found = new CopyOnWriteArrayList<>();
  private volatile boolean isListed;

  @Override
  public void setBeanFactory(BeanFactory beans) {
    isListed = beans.containsBean(ProblemList.BEAN);
  }

  /** Adds what startup had to leave out of an import, or had to guess. */
  public void add(Problem problem) {
    found.add(problem);
    if (!isListed) {
      LoggerFactory.getLogger(ImportProblems.class).warn("{}", problem.asText());
    }
  }

  @Override
  public List<Problem> problems() {
    return List.copyOf(found);
  }
}
