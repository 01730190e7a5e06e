package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.key.live.Reencryptor;
import dev.latchkey.reencryption.Ciphertexts.Replacement;
import dev.latchkey.reencryption.internal.RoutedReencryptor;
import dev.latchkey.reencryption.internal.RowIdText;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.ColumnWriter;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import dev.latchkey.reencryption.internal.jdbc.StoredRow;
import dev.latchkey.reencryption.internal.jdbc.StoredRow.Change;
import dev.latchkey.reencryption.internal.jdbc.TableCounter;
import dev.latchkey.sql.internal.syntax.Filter;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The input of one run: the ciphertexts of one tenant, whose rows can fail one by one. */
interface Rows<I> {

  /** Plural noun for messages, with the tenant. */
  String what();

  /**
   * Why there may be further rows; empty if there are none.
   *
   * @param verb what cannot be done if the database fails, such as {@code counted}
   */
  Optional<LatchkeyException> hidden(String verb);

  default Iterator<StoredRow<I>> after(@Nullable I position, int batch) {
    return after(position, batch, Filter.ALL);
  }

  /** Reads the rows that meet a condition, which applies only to the rows of a column. */
  Iterator<StoredRow<I>> after(@Nullable I position, int batch, Filter filter);

  /** Reads all rows without their associated data. */
  Iterator<StoredRow<I>> toCount(int batch);

  /**
   * Returns how many were replaced.
   *
   * @param failed receives each row that cannot be written, and why
   */
  int replace(List<Change<I>> changes, BiConsumer<I, String> failed);

  OptionalLong total();

  /** Counts the rows for a display of progress. A failure does not interrupt the run. */
  default OptionalLong totalIfKnown() {
    try {
      return total();
    } catch (Exception ex) {
      LoggerFactory.getLogger(Rows.class)
          .debug("The number of {} is unknown: {}", what(), FailureCauses.reasonOf(ex));
      return OptionalLong.empty();
    }
  }

  /** The rows with an ID; empty if they cannot be looked up. */
  default Optional<Iterator<StoredRow<I>>> withId(I id) {
    return Optional.empty();
  }

  /** The names of the triggers that a replacement fires. */
  default List<String> triggers() {
    return List.of();
  }

  /**
   * Returns the position of a row. An ID that is the column's own value may be plaintext, so it is
   * left out.
   */
  default Position position(String name, @Nullable I id) {
    return Position.of(name, id != null && id.equals(printable(id)) ? id : null);
  }

  /** The ID in a position; null if it has none, or belongs to another order of the rows. */
  default @Nullable Object idAt(Position position) {
    return position.id();
  }

  /** The same rows in the order that costs the least, perhaps with IDs of another type. */
  default Rows<?> alongIndex() {
    return this;
  }

  /** The re-encryptor for these rows, if it depends on their database. */
  default Reencryptor routed(Reencryptor reencryptor) {
    return reencryptor;
  }

  /** An ID for the log. */
  Object printable(I id);

  /** Returns the ID of a row as text. */
  default String text(I id) {
    return RowIdText.of(printable(id));
  }

  /** The rows of a column. */
  record OfColumn<I>(
      Column<I> column,
      ColumnWriter<I> writer,
      Pages.AssociatedData associatedData,
      Function<String, Optional<LatchkeyException>> check)
      implements Rows<I> {

    @Override
    public String what() {
      return column.what();
    }

    @Override
    public Optional<LatchkeyException> hidden(String verb) {
      return check.apply(verb);
    }

    @Override
    public Iterator<StoredRow<I>> after(@Nullable I position, int batch, Filter filter) {
      return new Pages<>(column, position, batch, associatedData, filter);
    }

    @Override
    public Iterator<StoredRow<I>> toCount(int batch) {
      return new Pages<>(column, /* after= */ null, batch, /* associatedData= */ null);
    }

    @Override
    public int replace(List<Change<I>> changes, BiConsumer<I, String> failed) {
      return writer.replace(changes, failed);
    }

    /** The same rows, found by the key of another column. */
    <J> OfColumn<J> foundBy(Column<J> other) {
      return of(
          new Column<>(column.sql().foundBy(other.sql().id()), column.encoding(), other.route()));
    }

    @Override
    public OptionalLong total() {
      return OptionalLong.of(TableCounter.alone().total(column));
    }

    @Override
    public Object printable(I id) {
      return column.printable(id);
    }

    @Override
    public Position position(String name, @Nullable I id) {
      return id != null && column.sql().hasOtherKey()
          ? Position.ofKey(name, column.sql().id().names(), column.sql().id().values(id))
          : Rows.super.position(name, id);
    }

    @Override
    public @Nullable Object idAt(Position position) {
      return column.sql().hasOtherKey()
          ? position.valuesOf(column.sql().id().names())
          : position.id();
    }

    @Override
    public Rows<?> alongIndex() {
      try {
        return of(column.alongIndex());
      } catch (RuntimeException ex) {
        if (hidden("read").isEmpty()) {
          throw ex;
        }
        return this; // without a tenant, there may be no connection, which the caller reports
      }
    }

    private <J> OfColumn<J> of(Column<J> other) {
      return new OfColumn<>(other, new ColumnWriter<>(other), associatedData, check);
    }

    @Override
    public Optional<Iterator<StoredRow<I>>> withId(I id) {
      return Optional.of(Pages.withId(column, id, associatedData));
    }

    @Override
    public List<String> triggers() {
      return column.updateTriggers().stream()
          .map(name -> name + " on " + column.sql().table())
          .toList();
    }

    @Override
    public Reencryptor routed(Reencryptor reencryptor) {
      return reencryptor instanceof RoutedReencryptor routed
          ? routed.on(column.route(), column::room)
          : reencryptor;
    }
  }

  /** Any other ciphertexts. */
  record OfCiphertexts<I>(Ciphertexts<I> ciphertexts) implements Rows<I> {

    @Override
    public String what() {
      return ciphertexts.what();
    }

    @Override
    public Optional<LatchkeyException> hidden(String verb) {
      return Optional.empty();
    }

    @Override
    public Iterator<StoredRow<I>> after(@Nullable I position, int batch, Filter filter) {
      Iterator<Ciphertext<I>> all = ciphertexts.after(position, batch);
      return new Iterator<>() {
        @Override
        public boolean hasNext() {
          return all.hasNext();
        }

        @Override
        public StoredRow<I> next() {
          Ciphertext<I> next = all.next();
          return StoredRow.of(next.id(), next.bytes(), next.associatedData(), next);
        }
      };
    }

    @Override
    public Iterator<StoredRow<I>> toCount(int batch) {
      return after(null, batch);
    }

    @Override
    public int replace(List<Change<I>> changes, BiConsumer<I, String> failed) {
      return ciphertexts.replace(changes.stream().map(this::replacement).toList());
    }

    @SuppressWarnings("unchecked") // as it was read
    private Replacement<I> replacement(Change<I> change) {
      return new Replacement<>(
          (Ciphertext<I>) Objects.requireNonNull(change.row().stored()),
          Objects.requireNonNull(change.bytes()));
    }

    @Override
    public OptionalLong total() {
      return ciphertexts.count();
    }

    @Override
    public Object printable(I id) {
      return id;
    }
  }
}
