package dev.latchkey.reencryption.internal.jdbc;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.jdbc.StoredRow.Change;
import dev.latchkey.reencryption.internal.jdbc.Update.Outcome;
import dev.latchkey.reencryption.internal.jdbc.Update.Write;
import dev.latchkey.sql.internal.catalog.Storage;
import dev.latchkey.sql.internal.dialect.RowErrors;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Writes batches, and narrows one that fails down to the rows that cause it. */
public final class ColumnWriter<I> {

  private static final int ATTEMPTS = 3;

  private final Column<I> column;
  private @Nullable Storage storage;

  public ColumnWriter(Column<I> column) {
    this.column = column;
  }

  /**
   * Replaces values that are unchanged since they were read.
   *
   * @param failed receives each row that cannot be written, with a reason that contains no value
   * @return how many were replaced
   * @throws LatchkeyException if the database fails for another reason than a row
   */
  public int replace(List<Change<I>> changes, BiConsumer<I, String> failed) {
    if (changes.isEmpty()) {
      return 0;
    }
    if (storage == null) {
      storage = column.query("written", connection -> column.entry(connection).storage());
    }
    List<Write<I>> writes = new ArrayList<>(changes.size());
    for (Change<I> change : changes) {
      Object value = change.bytes() == null ? null : column.encoding().encode(change.bytes());
      String refusal = value == null ? null : storage.refusal(length(value));
      if (refusal == null) {
        writes.add(new Write<>(change.row(), value));
      } else {
        failed.accept(change.row().id(), refusal);
      }
    }
    return storage.allowsBatches() ? write(writes, failed) : writeEach(writes, failed);
  }

  private static int length(Object value) {
    return value instanceof String text
        ? text.codePointCount(0, text.length())
        : ((byte[]) value).length;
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
    Update<I> update = new Update<>(column, connection);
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
    return outcomes;
  }

  private int write(List<Write<I>> writes, BiConsumer<I, String> failed) {
    if (writes.isEmpty()) {
      return 0;
    }
    List<Outcome> outcomes;
    try {
      outcomes = attempt(writes);
    } catch (RowErrors.Conflict ex) {
      if (writes.size() == 1) {
        throw column.failed("written", ex);
      }
      return inHalves(writes, failed); // the application may write only a few of these rows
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
    for (int i = 0; i < writes.size(); i++) {
      replaced += report(writes.get(i).row().id(), outcomes.get(i), failed);
    }
    return replaced;
  }

  /** Repeats a transaction that another one has prevented. It finds the rows that have changed. */
  private List<Outcome> attempt(List<Write<I>> writes) throws SQLException {
    for (int attempt = 1; ; attempt++) {
      // A request that saves a duplicate waits for the row with the same index, and would lose a
      // deadlock. So only the last attempt for a single row waits for the application.
      boolean yields = column.sql().isComputed() && (writes.size() > 1 || attempt < ATTEMPTS);
      try {
        return column
            .route()
            .write(
                connection -> {
                  Update<I> update = new Update<>(column, connection);
                  return yields ? update.runOrYield(writes) : update.run(writes);
                });
      } catch (RowErrors.Conflict ex) {
        if (attempt == ATTEMPTS) {
          throw ex;
        }
      }
    }
  }

  private int narrow(List<Write<I>> writes, String reason, BiConsumer<I, String> failed) {
    if (writes.size() == 1) {
      failed.accept(writes.get(0).row().id(), reason);
      return 0;
    }
    return inHalves(writes, failed);
  }

  private int inHalves(List<Write<I>> writes, BiConsumer<I, String> failed) {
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
      case REPLACED, OVERTAKEN -> {}
    }
    return outcome == Outcome.REPLACED ? 1 : 0;
  }
}
