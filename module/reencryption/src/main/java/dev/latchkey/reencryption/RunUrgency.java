package dev.latchkey.reencryption;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.UnguardedRows;
import dev.latchkey.key.KeyState;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.OlderRows;
import dev.latchkey.reencryption.internal.jdbc.ColumnCounter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Knows what depends on the end of a run: unique indexes, searches, and data of a compromised key.
 * It sends no query, and goes by the last counts and by the run's own figures.
 */
record RunUrgency(
    DataReencryption.Keyset keyset,
    JobData data,
    RunPlanner planner,
    List<ColumnCounter> counters) {

  /** The problems of the unique columns that are known to have rows of an older key. */
  List<Problem> unguarded(@Nullable JobState last) {
    return keyset.uniqueColumns().entrySet().stream()
        .filter(each -> hasOlderRows(each.getKey(), each.getValue(), last))
        .map(Map.Entry::getKey)
        .map(name -> UnguardedRows.of(name + " that still have an older key"))
        .toList();
  }

  private boolean hasOlderRows(String name, OlderRows counted, @Nullable JobState last) {
    return counted == OlderRows.SEEN
        || (last != null
            && !last.decryptsData()
            && last.progress().columns().stream()
                .anyMatch(it -> it.name().equals(name) && showsOlderRows(last, it, counted)));
  }

  private boolean showsOlderRows(JobState run, DataProgress column, OlderRows counted) {
    if (run.progress().complete()) {
      return counted != OlderRows.NONE
          && (column.failed() > 0 || (column.read() > 0 && planner.precedesRotation(run)));
    }
    Long total = column.total();
    return column.changed() > 0
        || (column.read() > 0 && LateWriters.isBetweenPasses(run))
        || (counted == OlderRows.UNCOUNTED && (total == null || total > 0));
  }

  /** Whether a unique column may have rows of an older key, since nothing has counted it yet. */
  boolean isUncounted(@Nullable JobState last) {
    return (last == null || last.progress().complete() || last.progress().columns().isEmpty())
        && keyset.uniqueColumns().containsValue(OlderRows.UNCOUNTED);
  }

  private boolean admitsDuplicates(JobState run) {
    return !unguarded(run).isEmpty()
        || isUncounted(run)
        || data.names().stream()
            .anyMatch(name -> counters.stream().anyMatch(it -> it.isUnguarded(name)));
  }

  private boolean searchesFail(JobState run) {
    return run.fills().stream().anyMatch(name -> !run.progress().hasFinished(name))
        || keyset.searchesMissOlderRows();
  }

  /** What a pause of an unfinished run holds back, in sentences. */
  List<String> risks(JobState run) {
    List<String> risks = new ArrayList<>();
    if (run.decryptsData()) {
      return risks;
    }
    if (admitsDuplicates(run)) {
      risks.add(UnguardedRows.RISK);
    }
    if (searchesFail(run)) {
      risks.add("Searches keep failing or missing rows until the run is complete.");
    }
    if (!keyset.pairs().isEmpty()) {
      risks.add(
          keyset.metadata().active().compromised()
              ? "The compromised key stays active until the run resumes."
              : "The keyset does not rotate until the run resumes.");
    }
    if (keyset.mayUseCompromisedKey()) {
      risks.add("The rows that are left may still use a compromised key.");
    }
    return risks;
  }

  /** Why an unfinished run ignores a rate that was set for an earlier run or an earlier key. */
  Optional<String> reasonToIgnoreRate(JobState run) {
    if (run.rate() == null || run.progress().complete() || run.decryptsData() || hasOwnRate(run)) {
      return Optional.empty();
    }
    if (keyset.mayUseCompromisedKey()) {
      return Optional.of("a key is compromised");
    }
    if (admitsDuplicates(run)) {
      return Optional.of("a unique index can accept duplicates");
    }
    return searchesFail(run) ? Optional.of("searches fail or miss rows") : Optional.empty();
  }

  /** An instance that lags knows the newer key as its spare. */
  private boolean hasOwnRate(JobState run) {
    return Optional.ofNullable(run.rateKey())
        .map(key -> keyset.metadata().state(key).orElse(KeyState.PENDING))
        .filter(state -> state == KeyState.ACTIVE || state == KeyState.PENDING)
        .isPresent();
  }

  /** The rows per second that apply to a run now; null if it has no limit. */
  @Nullable Long rateOf(JobState run) {
    return reasonToIgnoreRate(run).isPresent() ? null : run.rate();
  }
}
