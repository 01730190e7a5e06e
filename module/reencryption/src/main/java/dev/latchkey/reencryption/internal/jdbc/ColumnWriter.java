package dev.latchkey.reencryption.internal.jdbc;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.jdbc.StoredRow.Change;
import dev.latchkey.reencryption.internal.jdbc.Update.Outcome;
import dev.latchkey.sql.internal.catalog.Storage;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes batches, and narrows one that fails down to the rows that cause it.
 *
 * <p>It gives way to the application: no transaction waits long for a lock, since requests would in
 * turn wait for its locks. A row that is in use is tried alone, with pauses in which nothing is
 * held.
 */
public final class ColumnWriter<I> {

  /** How long a row may stay locked before the run reports it. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

  private static final long LONGEST_PAUSE_MILLIS = 1000;

  /** Enough to find a few rows of a batch. Beyond that, a later column may refuse all of them. */
  private static final int MOST_DIVISIONS = 27;

  private final Column<I> column;
  private @Nullable Storage storage;
  private @Nullable Boolean takesNull;
  private int divisions;

  /**
   * What the update of a row stores in later columns.
   *
   * @param committed runs if the update has replaced all of them; otherwise it has replaced none
   */
  public record Joint<I>(List<Write<I>> later, Runnable committed) {}

  public ColumnWriter(Column<I> column) {
    this.column = column;
  }

  private Storage storage() {
    if (storage == null) {
      storage = column.query("written", connection -> column.entry(connection).storage());
    }
    return storage;
  }

  /** Whether the database can compare and write this column and others in a batch. */
  public boolean leads() {
    return column.query("written", it -> Dialects.of(it).comparesInUpdates())
        && storage().allowsBatches();
  }

  /** Whether the updates for these changes may include later columns. */
  public boolean joins(List<Change<I>> changes) {
    return storage().allowsBatches()
        && changes.stream().noneMatch(each -> each.row().source() instanceof Values.Printed);
  }

  /** Returns a value for the update of an earlier column; null if it needs an update of its own. */
  public @Nullable Write<I> joinable(StoredRow<I> row, byte[] bytes) {
    Object value = column.encoding().encode(bytes);
    return storage().allowsBatches()
            && !(row.source() instanceof Values.Printed)
            && storage().refusal(Values.length(value)) == null
        ? new Write<>(column, row, value)
        : null;
  }

  /**
   * Replaces values that are unchanged since they were read.
   *
   * @param failed receives each row that cannot be written, with a reason that contains no value
   * @return how many were replaced
   * @throws LatchkeyException if the database fails for another reason than a row
   * @throws CancellationException if the thread is interrupted while a row is locked
   */
  public int replace(List<Change<I>> changes, BiConsumer<I, String> failed) {
    return replace(
        changes, Collections.nCopies(changes.size(), new Joint<>(List.of(), () -> {})), failed);
  }

  /** The same with later columns, which a row leaves out if it fails with them. */
  public int replace(List<Change<I>> changes, List<Joint<I>> joints, BiConsumer<I, String> failed) {
    List<Write<I>> writes = new ArrayList<>(changes.size());
    IdentityHashMap<Write<I>, Runnable> listeners = new IdentityHashMap<>();
    for (int i = 0; i < changes.size(); i++) {
      Change<I> change = changes.get(i);
      Object value = change.bytes() == null ? null : column.encoding().encode(change.bytes());
      String refusal = value == null ? refusalOfNull() : storage().refusal(Values.length(value));
      if (refusal == null) {
        Write<I> write = new Write<>(column, change.row(), value, joints.get(i).later());
        writes.add(write);
        listeners.put(write, joints.get(i).committed());
      } else {
        failed.accept(change.row().id(), refusal);
      }
    }
    divisions = 0;
    return writes.isEmpty() || storage().allowsBatches()
        ? writeTogether(writes, it -> requireNonNull(listeners.get(it)).run(), failed)
        : writeEach(writes, failed);
  }

  private @Nullable String refusalOfNull() {
    if (takesNull == null) {
      takesNull = column.sql().isComputed() || column.isNullable();
    }
    return takesNull
        ? null
        : "its text represents null, but the column has a NOT NULL constraint. Drop that constraint, or give the row a value";
  }

  /**
   * Writes rows with their later columns. Any of those columns may be why a row is not replaced, so
   * such a row is written again without them, and only that outcome counts.
   */
  private int writeTogether(
      List<Write<I>> writes, Consumer<Write<I>> committed, BiConsumer<I, String> failed) {
    if (divisions > MOST_DIVISIONS || writes.stream().allMatch(each -> each.later().isEmpty())) {
      return write(withoutLater(writes), failed);
    }
    List<Outcome> outcomes;
    try {
      outcomes = attempt(writes);
    } catch (SQLException ex) {
      int half = writes.size() / 2;
      if (half > 0 && ex instanceof RowErrors.Conflict) { // a half would wait with locks again
        return writes.stream()
            .mapToInt(each -> writeTogether(List.of(each), committed, failed))
            .sum();
      }
      if (half == 0 || !(ex instanceof RowErrors.Refusal)) {
        return write(withoutLater(writes), failed);
      }
      divisions++;
      return writeTogether(writes.subList(0, half), committed, failed)
          + writeTogether(writes.subList(half, writes.size()), committed, failed);
    }
    List<Write<I>> good = new ArrayList<>();
    List<Write<I>> others = new ArrayList<>();
    for (int i = 0; i < writes.size(); i++) {
      (outcomes.get(i) == Outcome.REPLACED ? good : others).add(writes.get(i));
    }
    if (outcomes.stream().anyMatch(Outcome::rollsBack)) {
      return writeTogether(good, committed, failed) + writeEach(withoutLater(others), failed);
    }
    good.forEach(committed);
    return good.size() + writeEach(withoutLater(others), failed);
  }

  private List<Write<I>> withoutLater(List<Write<I>> writes) {
    return writes.stream().map(each -> each.with(List.of())).toList();
  }

  private int writeEach(List<Write<I>> writes, BiConsumer<I, String> failed) {
    int replaced = 0;
    int next = 0;
    while (next < writes.size()) {
      List<Write<I>> remaining = writes.subList(next, writes.size());
      List<Outcome> outcomes = new ArrayList<>();
      SQLException rowError = null;
      try {
        column.route().write(connection -> commitEach(remaining, outcomes, connection));
      } catch (RowErrors.Conflict | RowErrors.Refusal ex) {
        rowError = ex;
      } catch (SQLException ex) {
        throw column.failed("written", ex);
      }
      for (Outcome outcome : outcomes) {
        replaced += report(writes.get(next++).row().id(), outcome, failed);
      }
      if (rowError instanceof RowErrors.Refusal) {
        failed.accept(writes.get(next++).row().id(), String.valueOf(rowError.getMessage()));
      } else if (rowError != null) {
        replaced += write(List.of(writes.get(next++)), failed);
      }
    }
    return replaced;
  }

  /**
   * Commits row after row, until a row needs a rollback. The rows share a connection, since taking
   * and returning one costs more statements than a row does.
   *
   * @param outcomes receives the outcome of each row, and keeps them if a later row fails
   */
  private List<Outcome> commitEach(
      List<Write<I>> writes, List<Outcome> outcomes, Connection connection) throws SQLException {
    try (Update<I> update = new Update<>(column, connection)) {
      for (Write<I> write : writes) {
        if (!outcomes.isEmpty()) {
          column.route().begin(connection);
        }
        Outcome outcome = update.run(List.of(write)).get(0);
        outcomes.add(outcome);
        if (outcome.rollsBack()) {
          break;
        }
      }
    }
    return outcomes;
  }

  private int write(List<Write<I>> writes, BiConsumer<I, String> failed) {
    if (writes.isEmpty()) {
      return 0;
    }
    List<Outcome> outcomes;
    try {
      outcomes = writes.size() == 1 ? whenFree(writes.get(0)) : attempt(writes);
    } catch (RowErrors.Conflict ex) {
      return writeEach(writes, failed);
    } catch (RowErrors.Refusal ex) {
      return narrow(writes, String.valueOf(ex.getMessage()), failed);
    } catch (SQLException ex) {
      throw column.failed("written", ex);
    }
    if (writes.size() > 1 && outcomes.stream().anyMatch(Outcome::rollsBack)) {
      List<Write<I>> good = new ArrayList<>();
      List<Write<I>> doubtful = new ArrayList<>();
      for (int i = 0; i < writes.size(); i++) {
        (outcomes.get(i).rollsBack() ? doubtful : good).add(writes.get(i));
      }
      return write(good, failed) + writeEach(doubtful, failed);
    }
    int replaced = 0;
    List<Write<I>> skipped = new ArrayList<>();
    for (int i = 0; i < writes.size(); i++) {
      replaced += report(writes.get(i).row().id(), outcomes.get(i), failed);
      if (outcomes.get(i) == Outcome.SKIPPED) {
        skipped.add(writes.get(i));
      }
    }
    return replaced + writeEach(skipped, failed);
  }

  private List<Outcome> attempt(List<Write<I>> writes) throws SQLException {
    return column
        .route()
        .write(
            connection -> {
              try (Update<I> update = new Update<>(column, connection)) {
                return update.run(writes);
              }
            });
  }

  /** Repeats the transaction of one row until no other transaction prevents it. */
  private List<Outcome> whenFree(Write<I> write) throws SQLException {
    long start = System.nanoTime();
    for (long millis = 10; ; millis = Math.min(2 * millis, LONGEST_PAUSE_MILLIS)) {
      try {
        return attempt(List.of(write));
      } catch (RowErrors.Conflict ex) {
        if (System.nanoTime() - start > LONGEST_WAIT.toNanos()) {
          throw new LatchkeyException(
              "Row %s of the %s has been locked for %s minutes"
                  .formatted(
                      column.printable(write.row().id()), column.what(), LONGEST_WAIT.toMinutes()),
              "End the transaction that holds the row, and start the run again.",
              ex);
        }
        pause(millis);
      }
    }
  }

  private static void pause(long millis) {
    try {
      Thread.sleep(millis);
    } catch (InterruptedException ex) {
      Thread.currentThread().interrupt();
      throw new CancellationException("Interrupted while a row was locked");
    }
  }

  private int narrow(List<Write<I>> writes, String reason, BiConsumer<I, String> failed) {
    if (writes.size() == 1) {
      failed.accept(writes.get(0).row().id(), reason);
      return 0;
    }
    int half = writes.size() / 2;
    return write(writes.subList(0, half), failed)
        + write(writes.subList(half, writes.size()), failed);
  }

  private int report(I id, Outcome outcome, BiConsumer<I, String> failed) {
    if (outcome.rollsBack() && storage != null && !storage.rollsBack()) {
      throw new LatchkeyException(
          "Row %s of the %s differs from what was just written, and cannot be rolled back"
              .formatted(column.printable(id), column.what()),
          "If the application has not just written the row, restore it from a backup. Use a table"
              + " with transactions, such as InnoDB.");
    }
    switch (outcome) {
      case IGNORED ->
          failed.accept(id, "the database ignores the update; check policies and triggers");
      case ALTERED ->
          failed.accept(
              id, "the database stores another value; check the column's type and triggers");
      case AMBIGUOUS -> failed.accept(id, "several rows have this ID");
      case REPLACED, OVERTAKEN, SKIPPED -> {}
    }
    return outcome == Outcome.REPLACED ? 1 : 0;
  }
}
