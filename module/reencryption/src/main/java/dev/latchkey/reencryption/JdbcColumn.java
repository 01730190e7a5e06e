package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.jdbc.CiphertextEncoding;
import dev.latchkey.reencryption.internal.jdbc.Column;
import dev.latchkey.reencryption.internal.jdbc.IdColumns;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import dev.latchkey.reencryption.internal.jdbc.PrefixCounter;
import dev.latchkey.reencryption.internal.jdbc.TableCounter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Ciphertexts in a column of a database table. Pages are read by key, each starting where the
 * previous one ended, and each batch is written in its own transaction. A row is changed only if
 * its ciphertext is unchanged since it was read, and the new one is read back before the commit.
 * Rows without a ciphertext are skipped.
 *
 * <p>Where rows may be hidden, for example by row-level security, a view or a routing data source,
 * counting fails and a run does not complete. See {@link Tenants}.
 *
 * <p>Immutable: each option returns a new instance.
 *
 * @param <I> type of the ID column
 * @since 0.1
 */
public final class JdbcColumn<I> implements Ciphertexts<I> {

  private static final int PAGE = 500;

  private final DataSource dataSource;
  private final JdbcColumnSql<I> sql;
  private final CiphertextEncoding encoding;
  private final RowData associatedData;
  private final Supplier<@Nullable Tenants> tenants;
  private final DirectAccess<I> direct = new DirectAccess<>();

  private JdbcColumn(
      DataSource dataSource,
      JdbcColumnSql<I> sql,
      CiphertextEncoding encoding,
      RowData associatedData,
      Supplier<@Nullable Tenants> tenants) {
    this.dataSource = dataSource;
    this.sql = sql;
    this.encoding = encoding;
    this.associatedData = associatedData;
    this.tenants = tenants;
  }

  /**
   * A column of bytes, encrypted without associated data.
   *
   * <p>Names are written as in an SQL statement, with quotes or a schema where they are necessary.
   *
   * @param dataSource returns separate connections, not that of a transaction in progress
   * @param table table name, such as {@code customer} or {@code shop.customer}
   * @param idColumn indexed column with unique values and without null, such as the primary key
   * @param idType type that JDBC returns for the column: {@code Long}, {@code String}, {@code
   *     UUID}; {@code Object} for the one that the driver chooses
   * @param column column that contains the ciphertexts
   * @throws LatchkeyException if a name is not a valid SQL name
   */
  public static <I> JdbcColumn<I> of(
      DataSource dataSource, String table, String idColumn, Class<I> idType, String column) {
    return new JdbcColumn<>(
        dataSource,
        JdbcColumnSql.of(table, IdColumns.of(idColumn, idType), column),
        CiphertextEncoding.NONE,
        row -> new byte[0],
        () -> null);
  }

  /**
   * Adds a column to the ID, for a primary key of several columns. If an instance ends during a
   * run, the next one starts at the beginning.
   */
  public JdbcColumn<List<Object>> withIdColumn(String name, Class<?> type) {
    IdColumns<List<Object>> more = sql.id().and(name, type);
    return new JdbcColumn<>(dataSource, sql.identifiedBy(more), encoding, associatedData, tenants);
  }

  /**
   * A column of text. Also reads text with whitespace, line breaks or padding that {@code decode}
   * refuses. Replacements are written with {@code encode}.
   *
   * @param decode decodes text, such as {@code Base64.getDecoder()::decode}
   * @param encode encodes bytes, such as {@code Base64.getEncoder()::encodeToString}
   */
  public JdbcColumn<I> asText(Function<String, byte[]> decode, Function<byte[], String> encode) {
    return new JdbcColumn<>(
        dataSource, sql, CiphertextEncoding.text(decode, encode), associatedData, tenants);
  }

  /**
   * A column that is computed from another one, such as a blind index. Also reads rows that have no
   * value yet. A row is changed only if its source is unchanged as well.
   *
   * @param source the other column; where it is null, a run sets this column to null
   */
  public JdbcColumn<I> computedFrom(String source) {
    return new JdbcColumn<>(
        dataSource, sql.computedFrom(source), encoding, associatedData, tenants);
  }

  /**
   * Leaves the rows in which this column is computed from another source, such as those of another
   * subclass in the same table.
   */
  public JdbcColumn<I> unlessComputedFrom(String other) {
    return new JdbcColumn<>(
        dataSource, sql.unlessComputedFrom(other), encoding, associatedData, tenants);
  }

  /**
   * A column of text whose ciphertexts are a marker followed by standard Base64, and which may also
   * contain other text. The {@code Reencryptor} receives and returns the whole text in UTF-8.
   */
  public JdbcColumn<I> asMarkedText(String marker) {
    return new JdbcColumn<>(
        dataSource, sql, CiphertextEncoding.marked(marker), associatedData, tenants);
  }

  /**
   * Skips this column if the database shows that it is a view of another one, which is counted and
   * re-encrypted as well. The view may then filter and join rows. Call it for each candidate.
   *
   * @param table a table whose column has a {@link Reencryption} with the same keyset and the same
   *     associated data
   */
  public JdbcColumn<I> unlessViewOf(String table, String column) {
    return new JdbcColumn<>(
        dataSource, sql.unlessViewOf(table, column), encoding, associatedData, tenants);
  }

  /** Visits the rows of these tenants. Takes precedence over a {@link Tenants} bean. */
  public JdbcColumn<I> withTenants(Tenants declared) {
    return new JdbcColumn<>(dataSource, sql, encoding, associatedData, () -> declared);
  }

  /** Derives associated data from the ID. */
  public JdbcColumn<I> withAssociatedData(Function<? super I, byte[]> ofId) {
    return withAssociatedDataFrom(row -> ofId.apply(sql.id().read(row)));
  }

  /**
   * Derives associated data from the row.
   *
   * @param ofRow reads the associated data from the columns below, by name
   * @param columns further columns to read from each row
   */
  public JdbcColumn<I> withAssociatedDataFrom(RowData ofRow, String... columns) {
    return new JdbcColumn<>(dataSource, sql.with(columns), encoding, ofRow, tenants);
  }

  /** Reads bytes from a row. */
  @FunctionalInterface
  public interface RowData {

    /**
     * Reads the associated data of the current row.
     *
     * @param row positioned at the row; must not be moved
     */
    byte[] of(ResultSet row) throws SQLException;
  }

  /** Not for a column with tenants, which only a {@link Reencryption} of it visits. */
  @Override
  public Iterator<Ciphertext<I>> after(@Nullable I position, int batch) {
    return direct.after(withoutTenants(), position, batch);
  }

  /**
   * {@inheritDoc}
   *
   * @throws LatchkeyException if a row cannot be written; the others are written
   */
  @Override
  public int replace(List<Replacement<I>> replacements) {
    return direct.replace(withoutTenants(), replacements);
  }

  private Rows.OfColumn<I> withoutTenants() {
    if (source().hasTenants()) {
      throw new LatchkeyException(
          "The %s belong to several tenants, whose IDs may be equal".formatted(what()),
          "Pass the JdbcColumn itself to Reencryption.of.");
    }
    return source().allRows().get(0);
  }

  @Override
  public OptionalLong countStartingWith(byte[] prefix) {
    int length = prefix.length;
    Predicate<byte[]> hasPrefix =
        bytes -> bytes.length >= length && Arrays.equals(bytes, 0, length, prefix, 0, length);
    long sum = 0;
    for (Column<I> column : source().visible()) {
      OptionalLong counted =
          PrefixCounter.of(column, PAGE, TableCounter.alone()).count(prefix, hasPrefix);
      if (counted.isEmpty()) {
        return counted;
      }
      sum += counted.getAsLong();
    }
    return OptionalLong.of(sum);
  }

  @Override
  public OptionalLong count() {
    return OptionalLong.of(
        source().visible().stream().mapToLong(TableCounter.alone()::total).sum());
  }

  @Override
  public <T> Optional<T> capability(Class<T> type) {
    return Optional.of(source()).filter(type::isInstance).map(type::cast);
  }

  ColumnSource<I> source() {
    Pages.AssociatedData data =
        associatedData instanceof Pages.AssociatedData own ? own : associatedData::of;
    return new ColumnSource<>(dataSource, sql, encoding, data, tenants);
  }

  @Override
  public String what() {
    return source().what();
  }
}
