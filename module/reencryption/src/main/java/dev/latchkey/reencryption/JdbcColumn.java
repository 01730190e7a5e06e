package dev.latchkey.reencryption;

import dev.latchkey.LatchkeyException;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.sql.CiphertextEncoding;
import dev.latchkey.reencryption.internal.sql.Column;
import dev.latchkey.reencryption.internal.sql.ColumnWriter;
import dev.latchkey.reencryption.internal.sql.IdColumns;
import dev.latchkey.reencryption.internal.sql.JdbcColumnSql;
import dev.latchkey.reencryption.internal.sql.PrefixCounter;
import dev.latchkey.reencryption.internal.sql.Visibility;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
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
    if (hasTenants()) {
      throw new LatchkeyException(
          "The %s belong to several tenants, whose IDs may be equal".formatted(what()),
          "Pass the JdbcColumn itself to Reencryption.of.");
    }
    return allRows().get(0);
  }

  @Override
  public OptionalLong countStartingWith(byte[] prefix) {
    int length = prefix.length;
    Predicate<byte[]> hasPrefix =
        bytes -> bytes.length >= length && Arrays.equals(bytes, 0, length, prefix, 0, length);
    long sum = 0;
    for (Column<I> column : visible()) {
      OptionalLong counted = PrefixCounter.of(column, PAGE).count(prefix, hasPrefix);
      if (counted.isEmpty()) {
        return counted;
      }
      sum += counted.getAsLong();
    }
    return OptionalLong.of(sum);
  }

  @Override
  public OptionalLong count() {
    return OptionalLong.of(visible().stream().mapToLong(Column::total).sum());
  }

  /**
   * Counts the values of a key.
   *
   * @param prefix what its ciphertexts begin with; null if they do not name it
   */
  long count(byte @Nullable [] prefix, Predicate<byte[]> isOfKey, int batch) {
    long sum = 0;
    for (Column<I> column : visible()) {
      PrefixCounter<I> counter = PrefixCounter.of(column, batch);
      OptionalLong counted = prefix == null ? OptionalLong.empty() : counter.count(prefix, isOfKey);
      sum += counted.orElseGet(() -> counter.read(isOfKey));
    }
    return sum;
  }

  boolean hasUniqueConstraint() {
    List<Column<I>> columns = columns();
    boolean isUnique = columns.stream().anyMatch(Column::isUnique);
    if (!isUnique && tenants.get() == null) {
      Visibility.withoutTenants(columns.get(0)).ifPresent(JdbcColumn::fail);
    }
    return isUnique;
  }

  JdbcColumn<I> withDefaultTenants(Supplier<@Nullable Tenants> others) {
    Supplier<@Nullable Tenants> either =
        () -> {
          Tenants own = tenants.get();
          return own == null ? others.get() : own;
        };
    return new JdbcColumn<>(dataSource, sql, encoding, associatedData, either);
  }

  boolean hasTenants() {
    Tenants declared = tenants.get();
    return declared != null && !declared.isSameRows();
  }

  /** The rows of each tenant that exists now, unless they are left to another column. */
  List<Rows.OfColumn<I>> rows() {
    List<Rows.OfColumn<I>> all = allRows();
    if (tenants.get() == null && Visibility.withoutTenants(all.get(0).column()).isPresent()) {
      return all; // there may be no connection to ask
    }
    return all.stream().filter(each -> !each.column().isViewOfAnother()).toList();
  }

  private List<Rows.OfColumn<I>> allRows() {
    List<Column<I>> columns = columns();
    List<Rows.OfColumn<I>> rows = new ArrayList<>();
    for (Column<I> column : columns) {
      boolean isFirst = rows.isEmpty();
      rows.add(
          new Rows.OfColumn<>(
              column,
              new ColumnWriter<>(column),
              associatedData::of,
              verb ->
                  (isFirst ? otherRoutes(columns) : Optional.<LatchkeyException>empty())
                      .or(() -> Visibility.inDatabase(column, verb))));
    }
    return rows;
  }

  private Optional<LatchkeyException> otherRoutes(List<Column<I>> columns) {
    if (tenants.get() == null) {
      return Visibility.withoutTenants(columns.get(0));
    }
    return hasTenants() ? Visibility.besides(columns) : Optional.empty();
  }

  private List<Column<I>> columns() {
    Tenants declared = tenants.get();
    List<Route> routes =
        declared == null ? List.of(Route.to(dataSource)) : declared.routes(dataSource);
    return routes.stream().map(route -> new Column<>(sql, encoding, route)).toList();
  }

  private List<Column<I>> visible() {
    List<Rows.OfColumn<I>> all = rows();
    all.forEach(each -> each.hidden("counted").ifPresent(JdbcColumn::fail));
    return all.stream().map(Rows.OfColumn::column).toList();
  }

  private static void fail(LatchkeyException reason) {
    throw reason;
  }

  @Override
  public String what() {
    return "rows of %s.%s".formatted(sql.table(), sql.column());
  }
}
