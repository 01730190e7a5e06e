package dev.latchkey.reencryption;

import static java.util.Objects.requireNonNull;

import dev.latchkey.reencryption.internal.RoutedReencryptor.Opened;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.ColumnWriter.Joint;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.reencryption.internal.jdbc.StoredRow.Change;
import dev.latchkey.reencryption.internal.jdbc.TablePages;
import dev.latchkey.reencryption.internal.jdbc.Values;
import dev.latchkey.reencryption.internal.jdbc.Write;
import java.security.GeneralSecurityException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pass through several columns of a table. In each batch, the {@link Run} of each column takes
 * its turn, an index before its value. The first column that changes in a row takes the values of
 * the later columns into its update, so normally nothing remains for their turns.
 *
 * <p>A later column that fails as a whole leaves the pass, and gets a pass of its own.
 */
final class TablePass<I> {

  private static final Logger logger = LoggerFactory.getLogger(TablePass.class);

  /**
   * The cost of a transaction, in which a row and each of its values count as one. It then holds
   * its locks about as long as a batch of one column does.
   */
  private static final int TRANSACTION_COST = 1500;

  /** A column in a pass. */
  static final class Member<I> {

    final Part<?> part;
    final Rows.OfColumn<I> rows;
    final Run<I> run;

    private final int place;
    private final TablePages.Source<I> source;
    private final List<Member<I>> indexes;
    private long keyOfPage;
    private boolean hasLeft;

    /**
     * Describes a column.
     *
     * @param source reads its values for an update that also writes their indexes
     * @param indexes the columns that must be right in a row, at the latest when this one is
     *     written
     * @param earlier the members that precede it, which include those columns
     */
    Member(
        Part<?> part,
        Rows.OfColumn<I> rows,
        Run<I> run,
        TablePages.Source<I> source,
        List<String> indexes,
        List<Member<I>> earlier) {
      this.part = part;
      this.rows = rows;
      this.run = run;
      this.place = earlier.size();
      this.source = source;
      this.indexes = indexes.stream().map(name -> named(name, earlier)).toList();
    }

    private static <I> Member<I> named(String column, List<Member<I>> members) {
      return members.stream()
          .filter(each -> each.rows.column().sql().column().equals(column))
          .findFirst()
          .orElseThrow();
    }

    boolean hasLeft() {
      return hasLeft;
    }
  }

  private final List<Member<I>> members;
  private final Member<I> leader;

  /** The first member leads: its position is the position of the pass. */
  TablePass(List<Member<I>> members) {
    this.members = members;
    this.leader = members.get(0);
  }

  /** Goes through the visible rows, until they end or the thread is interrupted. */
  Progress<I> toEnd(int batch, Consumer<Progress<I>> listener) {
    List<TablePages.Source<I>> sources = members.stream().map(it -> it.source).toList();
    TablePages<I> pages = new TablePages<>(sources, leader.run.position(), leader.run.admitted());
    int most =
        Math.min(
            Math.min(batch, leader.rows.column().sql().id().mostInAQuery()),
            Math.max(1, TRANSACTION_COST / (1 + members.size())));
    try {
      for (var page = next(pages); page != null; page = next(pages)) {
        if (page.isEmpty()) {
          return leader.run.end(true);
        }
        int size = Math.ceilDiv(page.size(), Math.ceilDiv(page.size(), most)); // all about equal
        for (int from = 0; from < page.size() && continues(); from += size) {
          write(page.subList(from, Math.min(page.size(), from + size)));
          listener.accept(leader.run.progress(false));
        }
      }
    } catch (CancellationException ex) {
      if (!Thread.currentThread().isInterrupted()) {
        throw ex;
      }
    }
    members.stream().skip(1).forEach(each -> each.hasLeft = true);
    return leader.run.toEnd(batch, listener);
  }

  private boolean continues() {
    return !Thread.currentThread().isInterrupted()
        && members.stream().skip(1).anyMatch(each -> !each.hasLeft);
  }

  /** Returns null if the leader has to continue alone. Any column may be why a query fails. */
  private @Nullable List<TablePages.Row<I>> next(TablePages<I> pages) {
    try {
      members.forEach(each -> each.keyOfPage = each.part.data().primaryKeyId());
      return continues() ? pages.next() : null;
    } catch (SQLException | RuntimeException ex) {
      log(leader, ex);
      return null;
    }
  }

  private void write(List<TablePages.Row<I>> batch) {
    List<Row> rows = batch.stream().map(Row::new).toList();
    for (Member<I> each : members) {
      attempt(each, () -> review(each, rows));
    }
    for (Member<I> each : members) {
      attempt(each, () -> takeTurn(each, rows));
    }
    members.forEach(each -> each.run.advanceTo(rows.getLast().id));
  }

  private void attempt(Member<I> member, Runnable step) {
    member.hasLeft |= member.indexes.stream().anyMatch(Member::hasLeft);
    try {
      if (!member.hasLeft) {
        step.run();
      }
    } catch (RuntimeException ex) {
      if (member.equals(leader) || ex instanceof CancellationException) {
        throw ex;
      }
      member.hasLeft = true;
      log(member, ex);
    }
  }

  private void review(Member<I> member, List<Row> rows) {
    List<Row> read = rows.stream().filter(it -> it.hasValue(member)).toList();
    List<StoredRow<I>> reviewed =
        member.source.data().reviewed(member.rows.column(), values(member, read));
    for (int i = 0; i < read.size(); i++) {
      read.get(i).cell(member).value = reviewed.get(i);
    }
  }

  /**
   * Reads the values that are missing, and returns the rows that are not done in a column. An index
   * is computed when its row is read, and its key may have been retired since.
   */
  private List<Row> open(Member<I> member, List<Row> rows, Pages.AssociatedData data) {
    List<Row> open = rows.stream().filter(it -> !it.cell(member).isDone).toList();
    if (member.keyOfPage != member.part.data().primaryKeyId()) {
      open.forEach(each -> each.forget(member));
    }
    List<Row> unread = open.stream().filter(it -> it.cell(member).value == null).toList();
    List<StoredRow<I>> read =
        Pages.withIds(member.rows.column(), unread.stream().map(it -> it.id).toList(), data);
    for (int i = 0; i < unread.size(); i++) {
      unread.get(i).cell(member).value = read.get(i);
    }
    return open;
  }

  private List<StoredRow<I>> values(Member<I> member, List<Row> rows) {
    return rows.stream().map(each -> each.value(member)).toList();
  }

  private void takeTurn(Member<I> member, List<Row> batch) {
    for (Row each : batch) {
      if (each.hasValue(member) && !each.isIndexed(member)) {
        each.forget(member); // the column's own reader checks the stored index
      }
    }
    IdentityHashMap<StoredRow<I>, Row> rows = new IdentityHashMap<>();
    List<Row> open =
        open(member, batch, member.rows.associatedData()).stream()
            .filter(it -> it.hasValue(member))
            .toList();
    open.forEach(each -> rows.put(each.value(member), each));
    List<Change<I>> changes =
        member.run.take(values(member, open), it -> requireNonNull(rows.get(it)).index(member));
    changes.forEach(each -> requireStable(member, each.row(), each.bytes()));
    List<Row> changing = changes.stream().map(it -> requireNonNull(rows.get(it.row()))).toList();
    if (!changing.isEmpty() && member.rows.writer().joins(changes)) {
      changing.forEach(each -> each.index(member));
      for (Member<I> later : members.subList(member.place + 1, members.size())) {
        attempt(later, () -> join(later, open(later, changing, later.source.data())));
      }
    }
    List<Joint<I>> joints = changing.stream().map(Row::joint).toList();
    try {
      member.run.write(changes, failed -> member.rows.writer().replace(changes, joints, failed));
    } finally { // the other columns continue, and must not write a value without its index
      changing.forEach(each -> each.afterUpdate(member));
    }
  }

  /** Adds a column to the updates of rows. Its own turn reports the values that are left out. */
  private void join(Member<I> member, List<Row> rows) {
    List<Row> filled = rows.stream().filter(it -> it.hasValue(member)).toList();
    List<Opened> opened = member.run.open(values(member, filled));
    boolean changes = false;
    for (int i = 0; i < filled.size(); i++) {
      changes |= filled.get(i).join(member, opened.get(i));
    }
    Column<I> column = member.rows.column();
    for (Row each : rows) {
      // replacing null with null lets a row share a statement with rows that have a value
      if (changes && !each.hasValue(member) && column.sql().otherSources().isEmpty()) {
        each.cell(member).joined = new Write<>(column, each.value(member), null);
      }
    }
  }

  /** After a resumption, a later column is read again, and would be converted a second time. */
  private void requireStable(Member<I> member, StoredRow<I> row, byte @Nullable [] bytes) {
    if (bytes != null
        && !member.equals(leader)
        && !member.source.isOfAttribute()
        && !member.run.needsNothing(StoredRow.of(row.id(), bytes, row.associatedData(), null))) {
      throw new IllegalStateException("The re-encryptor changes its own result");
    }
  }

  /** The message of the cause may contain a value. */
  private void log(Member<I> member, Exception cause) {
    logger.debug(
        "The {} continue without other columns: {}",
        member.rows.what(),
        cause.getClass().getName());
  }

  /** What is known about one column of a row. */
  private static final class Cell<I> {

    /** Null if it has yet to be read. */
    @Nullable StoredRow<I> value;

    /** Its part in the update that is being prepared for an earlier column. */
    @Nullable Write<I> joined;

    /** For an index that is right, or will be after that update, the value that it belongs to. */
    @Nullable Object indexed;

    boolean isDone;

    Cell(@Nullable StoredRow<I> value) {
      this.value = value;
    }
  }

  /** What is known about one row of a batch. */
  private final class Row {

    private final I id;
    private final List<Cell<I>> cells = new ArrayList<>(members.size());
    private boolean isCommitted;

    Row(TablePages.Row<I> read) {
      this.id = read.id();
      for (int i = 0; i < members.size(); i++) {
        cells.add(new Cell<>(read.values().get(i)));
      }
    }

    Cell<I> cell(Member<I> member) {
      return cells.get(member.place);
    }

    StoredRow<I> value(Member<I> member) {
      return requireNonNull(cell(member).value);
    }

    boolean hasValue(Member<I> member) {
      StoredRow<I> value = cell(member).value;
      return value != null && !value.isNull();
    }

    /** Keeps a failure: a review of fewer rows could trust a value that it has just doubted. */
    void forget(Member<I> member) {
      Cell<I> cell = cell(member);
      if (cell.value != null && cell.value.failure() == null) {
        cell.value = null;
      }
    }

    void index(Member<I> member) {
      Object source = value(member).source();
      if (source != null) {
        cell(member).indexed = source;
      }
    }

    /** A search finds a ciphertext only by its index, which must be of exactly this value. */
    boolean isIndexed(Member<I> member) {
      StoredRow<I> value = value(member);
      for (Member<I> index : member.indexes) {
        Object source = value.source() == null ? value.stored() : value.source();
        if (!Values.areSame(cell(index).indexed, source)) {
          return false;
        }
      }
      return true;
    }

    /** Returns whether the value changes in the update. */
    boolean join(Member<I> member, Opened opened) {
      StoredRow<I> value = value(member);
      if (value.isObsolete() || value.failure() != null || !isIndexed(member)) {
        return false;
      }
      byte[] bytes;
      try {
        bytes = opened.replacement();
      } catch (GeneralSecurityException ex) {
        return false;
      }
      if (Arrays.equals(bytes, value.bytes())) {
        index(member);
        cell(member).isDone = true;
        member.run.count(value, /* isWritten= */ false);
        return false;
      }
      requireStable(member, value, bytes);
      Write<I> write = member.rows.writer().joinable(value, bytes);
      if (write != null) {
        index(member);
        cell(member).joined = write;
      }
      return write != null;
    }

    Joint<I> joint() {
      List<Write<I>> later = new ArrayList<>(cells.size());
      for (Cell<I> each : cells) {
        if (each.joined != null) {
          later.add(each.joined);
        }
      }
      return new Joint<>(later, () -> isCommitted = true);
    }

    /** If the update with later columns has failed, any value may have changed. */
    void afterUpdate(Member<I> first) {
      if (isCommitted) {
        members.forEach(this::endIfJoined);
      } else if (cells.stream().allMatch(each -> each.joined == null)) {
        cell(first).indexed = null;
      } else {
        cells.forEach(each -> each.indexed = null);
        members.forEach(this::forget);
      }
      cells.forEach(each -> each.joined = null);
      isCommitted = false;
    }

    private void endIfJoined(Member<I> member) {
      if (cell(member).joined != null) {
        cell(member).isDone = true;
        if (hasValue(member)) {
          member.run.count(value(member), /* isWritten= */ true);
        }
      }
    }
  }
}
