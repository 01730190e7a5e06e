package dev.latchkey.reencryption;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far a run has come in one column, for all tenants together.
 *
 * @param name such as {@code rows of customer.iban}
 * @param table the same for all columns of a table
 * @param decrypts whether the run decrypts it
 * @param total how many rows it has; null if unknown
 * @param failures the first of the failed rows
 * @param triggers the triggers that its updates fire
 */
record DataProgress(
    String name,
    String table,
    boolean decrypts,
    @Nullable Long total,
    long read,
    long changed,
    long failed,
    List<FailedRow> failures,
    List<String> triggers) {

  /** How many failed rows are stored. The log has more. */
  static final int LISTED = 10;

  /** The share of the work on a written value that remains if triggers require a further pass. */
  private static final double CHECK = 0.25;

  DataProgress {
    Objects.requireNonNull(name);
    Objects.requireNonNull(table);
    failures = List.copyOf(failures);
    triggers = List.copyOf(triggers);
  }

  DataProgress reached(Progress<?> rows, List<FailedRow> failedRows, List<String> fired) {
    return new DataProgress(
        name,
        table,
        decrypts,
        total,
        rows.read(),
        rows.reencrypted(),
        rows.failed(),
        failedRows,
        fired);
  }

  DataProgress plus(DataProgress more) {
    return new DataProgress(
        name,
        table,
        decrypts,
        total == null || more.total == null ? null : total + more.total,
        read + more.read,
        changed + more.changed,
        failed + more.failed,
        Stream.concat(failures.stream(), more.failures.stream()).limit(LISTED).toList(),
        Stream.concat(triggers.stream(), more.triggers.stream()).distinct().toList());
  }

  DataProgress plusWritten(long values, List<String> fired) {
    return plus(new DataProgress(name, table, decrypts, 0L, 0, values, 0, List.of(), fired));
  }

  /** The work so far, in values. One that was written with an earlier column is nearly done. */
  long done() {
    long written = total == null ? changed : Math.min(changed, total);
    return read + (long) ((triggers.isEmpty() ? 1 : 1 - CHECK) * Math.max(0, written - read));
  }

  /** Returns this progress with only the rows that still fail. */
  DataProgress failing(List<FailedRow> still) {
    int fixed = failures.size() - still.size();
    return new DataProgress(
        name, table, decrypts, total, read, changed, failed - fixed, still, triggers);
  }
}
