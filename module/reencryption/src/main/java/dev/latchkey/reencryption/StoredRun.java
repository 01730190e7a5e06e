package dev.latchkey.reencryption;

import dev.latchkey.internal.problem.Problem;
import dev.latchkey.internal.problem.UnguardedRows;
import dev.latchkey.key.document.KeysetStore;
import dev.latchkey.key.rotation.KeysetStatus;
import dev.latchkey.key.rotation.internal.KeysetDefinition;
import dev.latchkey.key.rotation.internal.data.DataReencryption;
import dev.latchkey.key.rotation.internal.data.RunState;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The last run of a keyset, for a process that has none of its data. Only Latchkey's own modules
 * should use this class.
 */
public final class StoredRun implements DataReencryption {

  private final ReencryptionJob job;

  private StoredRun(ReencryptionJob job) {
    this.job = job;
  }

  /** Reads the run, with the refresh interval of the application's instances. */
  public static DataReencryption read(
      KeysetDefinition keyset, Keyset keys, KeysetStore store, Duration interval) {
    RunPlanner planner =
        new RunPlanner(
            keys, keyset.reencryptsAfterRotation(), keyset.template().family().outputsChange());
    ReencryptionJob job =
        new ReencryptionJob(
            keyset.id(), keys, planner, List.of(), List.of(), store, interval, Clock.systemUTC());
    job.look();
    return new StoredRun(job);
  }

  @Override
  public KeysetStatus.@Nullable Reencryption status() {
    return job.status();
  }

  @Override
  public RunState state() {
    return job.state();
  }

  /** Leaves out what depends on the columns. Only the rows show whether failures are repaired. */
  @Override
  public List<Problem> attention() {
    List<Problem> problems = new ArrayList<>(job.attention());
    problems.removeIf(it -> it.kind().equals(UnguardedRows.WRITES_PAUSED));
    KeysetStatus.Reencryption run = status();
    if (run != null && !run.failures().isEmpty()) {
      problems.add(
          OpenFailures.ROWS_FAILED
              .of("rows have failed in the last run")
              .act("The action 'status' shows which of them still need a repair."));
    }
    return problems;
  }
}
