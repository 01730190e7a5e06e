package dev.latchkey.fields.internal.write;

import java.util.Optional;
import java.util.function.Predicate;

/** A row that a mapping framework is about to write. Columns are named without quotes. */
public interface PendingRow {

  /** Returns whether the row is new, so that the columns that it omits get their defaults. */
  boolean isNew();

  /** Returns the key of the row; empty if the database has yet to assign it. */
  Optional<ReadBack.Key> id();

  /** Returns whether the write sets one of some columns to another value, or may do so. */
  boolean changes(Predicate<String> columns);

  /** Returns the plaintext of an encrypted column; empty if it is null or not loaded. */
  Optional<Object> plaintext(String column);

  /** Returns what the write stores in another column; empty if it omits the column. */
  Optional<Term> written(String column);
}
