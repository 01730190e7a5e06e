package dev.latchkey.fields.check.internal;

import static java.util.stream.Collectors.joining;

import dev.latchkey.fields.judge.internal.Finding.Weight;
import dev.latchkey.fields.judge.internal.Verdict;
import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.ProblemKind;
import dev.latchkey.internal.problem.ProblemSource;
import dev.latchkey.reencryption.internal.dialect.ddl.Script;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;

/**
 * Presents the findings for tables in the log and in the list of problems. A table with a problem
 * is judged again in the background, so that running its statements needs no restart.
 */
public final class TableProblems implements ProblemSource, AutoCloseable {

  private static final Logger logger = LoggerFactory.getLogger(TableProblems.class);

  private static final ProblemKind DEFINITION = ProblemKind.warning("table-definition");

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private record Judged(DataSource database, List<Problem> problems) {}

  private final Map<GuardedTable, Judged> tables = new ConcurrentHashMap<>();
  private final Set<String> logged = ConcurrentHashMap.newKeySet();
  private @Nullable ScheduledThreadPoolExecutor timer;

  /** Takes the verdict of startup. */
  void present(GuardedTable table, Verdict verdict, DataSource database) {
    Verdict noted = verdict.only(each -> each.weight().isAtLeast(Weight.CAVEAT));
    noted.only(each -> !each.belongsToScript()).texts().stream()
        .filter(logged::add)
        .forEach(logger::warn);
    Verdict due = noted.only(each -> each.belongsToScript() && each.isDue());
    Verdict later = noted.only(each -> each.belongsToScript() && !each.isDue());
    if (!due.findings().isEmpty() && logged.add(message(due))) {
      logger.warn(message(due));
    }
    if (!later.findings().isEmpty() && logged.add(message(later))) {
      logger.info(
          "Step 3 for table {}, once all instances are in Plaintext.WRITE and \"reencrypt\""
              + " is complete: {}",
          table.name(),
          message(later));
    }
    keep(table, verdict, database);
    if (!tables.isEmpty()) {
      watch();
    }
  }

  private static String message(Verdict verdict) {
    Script script = verdict.script();
    return Stream.of(
            verdict.texts(), script.effects(), List.of(Script.indented(script.statements())))
        .flatMap(List::stream)
        .collect(joining(System.lineSeparator()))
        .stripTrailing();
  }

  /** The statements of a table depend on each other, so they form one problem. */
  private void keep(GuardedTable table, Verdict verdict, DataSource database) {
    Verdict wrong = verdict.only(each -> each.weight().isAtLeast(Weight.PROBLEM));
    List<Problem> problems = new ArrayList<>();
    wrong
        .only(each -> !each.belongsToScript())
        .texts()
        .forEach(text -> problems.add(DEFINITION.problem(text + ".")));
    Verdict due = wrong.only(each -> each.belongsToScript() && each.isDue());
    if (!due.findings().isEmpty()) {
      Script script = due.script();
      String effects = script.effects().stream().map(each -> " " + each).collect(joining());
      problems.add(
          DEFINITION
              .problem(
                  String.join(". ", due.texts()) + "." + effects + (script.isEmpty() ? "" : " Run"))
              .withCommands(script.statements().stream().map(each -> each + ";").toList()));
    }
    if (problems.isEmpty()) {
      tables.remove(table);
    } else {
      tables.put(table, new Judged(database, problems));
    }
  }

  private synchronized void watch() {
    if (timer == null) {
      CustomizableThreadFactory threads = new CustomizableThreadFactory("latchkey-tables-");
      threads.setDaemon(true);
      timer = new ScheduledThreadPoolExecutor(1, threads);
      var unused =
          timer.scheduleWithFixedDelay(
              this::judgeAgain, INTERVAL.toSeconds(), INTERVAL.toSeconds(), TimeUnit.SECONDS);
    }
  }

  /** Judges the tables with problems again. A table that cannot be reached keeps its problems. */
  public void judgeAgain() {
    tables.forEach(
        (table, last) ->
            ColumnLoop.run(
                List.of(table),
                last.database,
                (each, connection) -> keep(each, each.judge(connection), last.database),
                (text, ex) -> logger.debug(text, ex)));
  }

  @Override
  public List<Problem> problems() {
    return tables.values().stream()
        .flatMap(each -> each.problems.stream())
        .sorted(Comparator.comparing(Problem::text))
        .toList();
  }

  @Override
  public synchronized void close() {
    if (timer != null) {
      timer.shutdown();
    }
  }
}
