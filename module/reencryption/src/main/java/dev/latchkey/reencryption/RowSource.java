package dev.latchkey.reencryption;

import dev.latchkey.reencryption.internal.UnsearchedTables;
import dev.latchkey.reencryption.internal.jdbc.TableCounter;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a {@link Reencryption} needs from its ciphertexts, of whichever kind they are. */
interface RowSource<I> {

  @SuppressWarnings("unchecked") // ciphertexts offer a source of their own rows
  static <I> RowSource<I> of(Ciphertexts<I> ciphertexts) {
    RowSource<I> own = ciphertexts.capability(RowSource.class).orElse(null);
    return own == null ? new OfCiphertexts<>(ciphertexts) : own;
  }

  /** Plural noun for messages. */
  String what();

  /** Returns a name that all columns of a table share. */
  default String table() {
    return what();
  }

  /** The rows of each tenant that exists now; without tenants, all of them. */
  List<? extends Rows<I>> rows();

  /**
   * Counts the values of a key.
   *
   * @param prefix what its ciphertexts begin with; null if they do not name it
   * @param table counts the values of a column together with other columns
   * @param declared the columns that are part of the same count
   * @throws dev.latchkey.LatchkeyException if they cannot be read, or if some may be hidden
   */
  long count(
      byte @Nullable [] prefix,
      Predicate<byte[]> isOfKey,
      int batch,
      TableCounter table,
      List<ColumnSource<?>> declared,
      UnsearchedTables unsearched);

  /**
   * Whether a unique constraint or index covers the values, also with others or in part.
   *
   * @throws dev.latchkey.LatchkeyException if that cannot be determined
   */
  boolean hasUniqueConstraint();

  boolean hasTenants();

  /** Whether the rows are in a database that counts them itself. */
  default boolean isColumn() {
    return true;
  }

  /** The same rows with the application's tenants, unless they declare their own. */
  RowSource<I> withDefaultTenants(Supplier<@Nullable Tenants> others);

  /** Ciphertexts that offer only their public interface. */
  record OfCiphertexts<I>(Ciphertexts<I> ciphertexts) implements RowSource<I> {

    @Override
    public String what() {
      return ciphertexts.what();
    }

    @Override
    public List<Rows<I>> rows() {
      return List.of(new Rows.OfCiphertexts<>(ciphertexts));
    }

    @Override
    public long count(
        byte @Nullable [] prefix,
        Predicate<byte[]> isOfKey,
        int batch,
        TableCounter table,
        List<ColumnSource<?>> declared,
        UnsearchedTables unsearched) {
      OptionalLong counted =
          prefix == null ? OptionalLong.empty() : ciphertexts.countStartingWith(prefix);
      return counted.orElseGet(() -> read(isOfKey, batch));
    }

    private long read(Predicate<byte[]> isOfKey, int batch) {
      long count = 0;
      for (Iterator<Ciphertext<I>> all = ciphertexts.after(null, batch); all.hasNext(); ) {
        count += isOfKey.test(all.next().bytes()) ? 1 : 0;
      }
      return count;
    }

    @Override
    public boolean hasUniqueConstraint() {
      return false;
    }

    @Override
    public boolean isColumn() {
      return false;
    }

    @Override
    public boolean hasTenants() {
      return false;
    }

    @Override
    public RowSource<I> withDefaultTenants(Supplier<@Nullable Tenants> others) {
      return this;
    }
  }
}
