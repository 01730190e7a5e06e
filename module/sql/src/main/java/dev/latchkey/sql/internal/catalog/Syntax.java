package dev.latchkey.sql.internal.catalog;

import dev.latchkey.sql.internal.syntax.Filter;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts of statements in which databases differ. The defaults are standard SQL. */
public interface Syntax {

  /** Follows the name of a {@linkplain Relation.Kind#VERSIONED_TABLE versioned table}. */
  String HISTORY = " for system_time all";

  default String limit(int rows) {
    return "offset 0 rows fetch next " + rows + " rows only";
  }

  /** Limits a query that has no {@code order by}. */
  default String limitUnordered(int rows) {
    return limit(rows);
  }

  /** Follows {@code order by}, and selects the row after so many others. */
  default String rowAfter(int skipped) {
    return "offset " + skipped + " rows fetch next 1 rows only";
  }

  /** Whether only a query that locks shows a row that has changed since the transaction began. */
  default boolean readsFromSnapshot() {
    return false;
  }

  /** An update of only one of the rows that meet a condition. Standard SQL updates them all. */
  default String updateOne(String table, String assignments, String condition) {
    return "update %s set %s where %s".formatted(table, assignments, condition);
  }

  /**
   * Whether a column is compared with a parameter in the order in which it is sorted. Oracle may
   * sort text by language and compare it by bytes, and SQL Server may compare it as Unicode.
   */
  default boolean comparesAsItSorts() {
    return false;
  }

  /** Whether {@link #utf8} is available, and large objects can be compared. */
  default boolean comparesBytes() {
    return false;
  }

  /** Whether an update can compare exactly what the driver has read. */
  default boolean comparesInUpdates() {
    return false;
  }

  /** The bytes of a text in UTF-8, to which no collation applies. */
  default String utf8(String text) {
    throw new IllegalStateException("This database cannot compare the bytes of text");
  }

  /** The first characters of a column, in UTF-8. */
  default String head(String column, int length) {
    return utf8("substring(%s, 1, %s)".formatted(column, length));
  }

  /** Selects the texts that begin exactly with one of some heads, which have the same length. */
  default Filter beginsWith(String column, List<String> heads) {
    String first = heads.get(0);
    return Filter.of(
        "%s in (%s)"
            .formatted(
                head(column, first.codePointCount(0, first.length())),
                String.join(", ", Collections.nCopies(heads.size(), "?"))),
        heads.stream().map(each -> each.getBytes(StandardCharsets.UTF_8)).toList());
  }

  /**
   * Roughly how many bytes a value of any type has; null if the driver streams a result, so that a
   * reader can stop when it has enough.
   */
  default @Nullable String size(String column, boolean isBinary) {
    return null;
  }

  /** A condition that also holds if both the column and the expected bytes are null. */
  default String sameOrBothNull(String column, String bytes, String expected) {
    return "case when %s is not null then %s end is not distinct from %s"
        .formatted(column, bytes, expected);
  }

  /** Whether a column of an unknown type can be compared only as text. */
  default boolean comparesAnyTypeAsText() {
    return false;
  }

  /** A query that locks its rows; null if only an update does that. */
  default @Nullable String selectForUpdate(String columns, String table, String condition) {
    return null;
  }

  /** The types of the arrays with which one statement updates many rows. */
  record ArrayUpdate(String idType, String textType, String bytesType) {

    /** Joins arrays as the columns of a table. Each array is a parameter. */
    public String rows(List<String> columns) {
      String marks = String.join(", ", Collections.nCopies(columns.size(), "?"));
      return "unnest(%s) lk_rows (%s)".formatted(marks, String.join(", ", columns));
    }
  }

  /**
   * Returns the syntax for updating rows from arrays; null if rows with such an ID are updated in a
   * batch.
   */
  default @Nullable ArrayUpdate arrayUpdate(Class<?> id) {
    return null;
  }

  /** Whether a transaction can read the uncommitted changes of another one. */
  default boolean hasDirtyReads() {
    return true;
  }

  /** Whether text can be written to a column of bytes. */
  default boolean takesTextAsBytes() {
    return true;
  }

  /** Whether the check for a duplicate locks the gaps between the entries of a unique index. */
  default boolean locksGaps() {
    return false;
  }

  /** A statement after which this transaction waits only briefly for a lock, or null. */
  default @Nullable String shortLockWait() {
    return null;
  }

  /**
   * A setting of the session that limits the wait for a lock.
   *
   * @param query selects its value
   * @param assignment changes it, if a value is appended
   */
  record LockTimeout(String query, String assignment, long shortValue) {}

  /**
   * The alternative to {@link #shortLockWait} where a transaction has no such setting, or null.
   *
   * @param isBatch whether the transaction holds other rows while it waits
   */
  default @Nullable LockTimeout lockTimeout(boolean isBatch) throws SQLException {
    return null;
  }

  /** Whether a batch first locks its rows with {@code for update skip locked}. */
  default boolean skipsLockedRows() throws SQLException {
    return false;
  }

  /** Whether the database may cut a value off instead of refusing it. */
  default boolean truncates() {
    return false;
  }

  /** The standard's SQL state for an error that the database reports with a code of its own. */
  default String standardState(String state, int code) {
    return state;
  }
}
