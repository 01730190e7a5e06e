package dev.latchkey.fields.internal.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.BlindIndex;
import dev.latchkey.fields.annotation.Normalization;
import dev.latchkey.fields.internal.value.FormerCipher;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.fields.internal.value.StoredValues;
import dev.latchkey.fields.internal.value.ValueCipher;
import dev.latchkey.reencryption.JdbcColumn;
import dev.latchkey.reencryption.Reencryption;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.reencryption.internal.jdbc.AttributeData;
import dev.latchkey.reencryption.internal.jdbc.Gated;
import dev.latchkey.reencryption.internal.jdbc.IdColumns.AnyType;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import dev.latchkey.reencryption.internal.jdbc.RunGate;
import dev.latchkey.sql.internal.catalog.SqlName;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The column of one {@code @Encrypted} attribute: where its ciphertexts are, how their rows are
 * identified, and which blind index belongs to them. An adapter creates it from its framework's
 * mapping. All checks and jobs work with this description, without the framework.
 *
 * @param table with its schema and quotes, where it has them
 * @param id columns that identify a row
 * @param rows the column of each attribute to which ciphertexts are bound
 * @param index the blind index, if there is one
 * @param decimal null unless the attribute is known to be a decimal number or a time
 */
public record AttributeColumn(
    DeclaredEncryption declared,
    String table,
    String name,
    List<String> id,
    Map<String, Row> rows,
    @Nullable Index index,
    Mapping mapping,
    AttributeDescription.@Nullable Decimal decimal) {

  /** A column that identifies the row. Its values in the database may look different. */
  public record Row(String name, Reader reader) {}

  /** Reads a column as the application sees it. */
  @FunctionalInterface
  public interface Reader {
    @Nullable Object read(ResultSet row, int position) throws SQLException;
  }

  /**
   * The column of a blind index.
   *
   * @param next the next column, with which the key of a unique index rotates; null if there is
   *     none
   * @param statesNormalization whether the annotation names it, instead of leaving the default
   * @param hasFormerNormalization whether rows may still have the index of another normalization
   * @param isOfText whether the attribute is a text, which a collation has compared so far
   * @param uniqueKeys the columns of each unique key that the mapping has for the index, without
   *     its twins on next columns
   */
  public record Index(
      String name,
      @Nullable String next,
      BlindIndex index,
      Normalization normalization,
      boolean statesNormalization,
      boolean hasFormerNormalization,
      boolean isOfText,
      List<List<String>> uniqueKeys) {

    /** The column that searches read, followed by the next column if there is one. */
    public List<String> columns() {
      return next == null ? List.of(name) : List.of(name, next);
    }

    /** What each of the {@link #columns} stores for a value now, by the column's name. */
    public Map<String, byte @Nullable []> toStore(@Nullable Object value) {
      Map<String, byte @Nullable []> stored = new LinkedHashMap<>();
      if (value == null) {
        columns().forEach(each -> stored.put(each, null));
      } else if (next == null) {
        stored.put(name, index.toStore(value));
      } else {
        BlindIndex.Pair both = index.toStoreWithNext(value);
        stored.put(name, both.index());
        stored.put(next, both.next());
      }
      return stored;
    }

    /**
     * Whether a search for any spelling of a value finds the current row, which includes this
     * column.
     */
    public boolean finds(Object value, ResultSet row) throws SQLException {
      byte[] stored = row.getBytes(SqlName.of(name).name());
      return Arrays.equals(stored, index.toStore(value))
          || index.of(value instanceof String text ? normalization.apply(text) : value).stream()
              .anyMatch(each -> Arrays.equals(stored, each));
    }
  }

  /**
   * What the mapping says about the column.
   *
   * @param isWritten whether the application writes it
   * @param plaintextBytes how many bytes its length allows; 0 for a short value, or if it has no
   *     length
   * @param certainBytes how many bytes are declared, or have occurred; 0 if the length is only a
   *     default
   * @param wasLargeObject whether the database stored its plaintext as a large object
   */
  public record Mapping(
      boolean isWritten, long plaintextBytes, long certainBytes, boolean wasLargeObject) {

    /** A column that is written, and about which nothing else is declared. */
    public static final Mapping PLAIN =
        new Mapping(
            /* isWritten= */ true,
            /* plaintextBytes= */ 0,
            /* certainBytes= */ 0,
            /* wasLargeObject= */ false);
  }

  public StoredForm form() {
    return declared.form();
  }

  /**
   * Creates the jobs that re-encrypt and count the column, for each of its keysets and for its
   * index.
   *
   * @param others the columns of the same database, of which this one may be a view
   */
  public Stream<Reencryption<?>> reencryptions(DataSource database, List<AttributeColumn> others) {
    JdbcColumn<?> stored = stored(name, database);
    for (AttributeColumn other : others) {
      if (mayBeViewOf(other)) {
        stored = stored.unlessViewOf(other.table, other.name);
      }
    }
    JdbcColumn<?> ciphertexts = withItsIndex(stored);
    PlaintextGuard guard =
        new PlaintextGuard(table, name, form(), mapping.wasLargeObject, Route.to(database));
    Stream<Reencryption<?>> values =
        declared.keysets().stream()
            .map(keys -> StoredValues.of(declared.cipher(), keys, form(), guard).in(ciphertexts));
    if (index == null) {
      return values;
    }
    String[] read = columns().toArray(String[]::new);
    List<Reencryption<?>> indexes = new ArrayList<>();
    indexes.add(
        index.index.reindex(indexed(Index::name, database, others), new Values(this), read));
    if (index.next != null) {
      indexes.add(
          index.index.reindexNext(
              indexed(Index::next, database, others), index.name, new Values(this), read));
    }
    Reencryption<?> complete =
        index.next == null ? indexes.get(0) : indexes.get(1).after(indexes.get(0));
    return Stream.concat(
        declared.cipher().acceptsPlaintext() ? values.map(each -> each.after(complete)) : values,
        indexes.stream());
  }

  /** Returns the name by which its keysets record the column. */
  public String dataName(DataSource database) {
    return reencryptions(database, List.of()).findFirst().orElseThrow().what();
  }

  /** One of the columns of the index, without the rows that belong to other attributes. */
  private JdbcColumn<?> indexed(
      Function<Index, @Nullable String> column, DataSource database, List<AttributeColumn> others) {
    String own = requireNonNull(column.apply(requireNonNull(index)));
    JdbcColumn<?> indexed = stored(own, database).computedFrom(name);
    for (AttributeColumn other : others) {
      String theirs = other.index == null ? null : column.apply(other.index);
      if (own.equals(theirs) && other.table.equals(table) && !other.name.equals(name)) {
        indexed = indexed.unlessComputedFrom(other.name);
      } else if (theirs != null && mayBeViewOf(other)) {
        indexed = indexed.unlessViewOf(other.table, theirs);
      }
    }
    return indexed;
  }

  private boolean mayBeViewOf(AttributeColumn other) {
    return !other.table.equals(table) && other.declared.isEncryptedLike(declared);
  }

  /** Creates the job that decrypts the column, if the column is written as plaintext. */
  public Reencryption<?> decryption(DataSource database) {
    return StoredValues.of(declared.cipher(), declared.keysets().get(0), form(), plaintext -> {})
        .decrypting()
        .in(bound(stored(name, database)));
  }

  private JdbcColumn<?> bound(JdbcColumn<?> stored) {
    return stored.withAssociatedDataFrom(data(this::contexts), rowColumns().toArray(String[]::new));
  }

  private JdbcColumn.RowData data(Pages.AssociatedData checked) {
    return new Data(checked, this::contexts, index == null ? List.of() : index.columns(), gate());
  }

  /** A column that refuses plaintext never calls its converter, and so needs no gate. */
  private @Nullable RunGate gate() {
    ValueCipher<Object> cipher = declared.cipher().uncounted();
    FormerCipher converter = cipher.former();
    return converter == null || !cipher.acceptsPlaintext()
        ? null
        : new ConverterGate(table, name, id, cipher, converter, index != null);
  }

  /** The values from which the indexes are computed. */
  private record Values(AttributeColumn column) implements BlindIndex.Plaintext, Gated {

    @Override
    public @Nullable Object of(ResultSet row) throws SQLException {
      // this passes on why a converter has failed
      Object old = column.gate() == null ? null : column.plaintext(row);
      return old == null ? column.value(row) : old;
    }

    @Override
    public @Nullable RunGate gate() {
      return column.gate();
    }
  }

  private record Data(
      Pages.AssociatedData checked,
      Pages.AssociatedData unchecked,
      List<String> indexes,
      @Nullable RunGate gate)
      implements JdbcColumn.RowData, AttributeData, Gated {

    @Override
    public byte[] of(ResultSet row) throws SQLException {
      return checked.of(row);
    }
  }

  /**
   * Leaves a row in plaintext while its index is wrong, because a search finds a ciphertext only by
   * its index. SQL may have changed the value since the run computed the indexes.
   */
  private JdbcColumn<?> withItsIndex(JdbcColumn<?> stored) {
    if (index == null
        || !declared.cipher().acceptsPlaintext()
        || declared.cipher().writesPlaintext()) {
      return bound(stored);
    }
    return stored.withAssociatedDataFrom(
        data(
            row -> {
              byte[] contexts = contexts(row);
              Object plaintext = plaintext(row);
              if (plaintext != null && !requireNonNull(index).finds(plaintext, row)) {
                throw new LatchkeyException(
                    "%s stays plaintext: the index of the row is not the index of its value"
                        .formatted(this),
                    "If the value is a duplicate, correct it. Then repeat the re-encryption.");
              }
              return contexts;
            }),
        Stream.concat(rowColumns(), Stream.of(index.name)).toArray(String[]::new));
  }

  /**
   * Reads the plaintext of a row; null for a ciphertext, and for unreadable plaintext, which the
   * run reports on its own.
   */
  public @Nullable Object plaintext(ResultSet row) throws SQLException {
    byte[] stored = stored(row);
    try {
      return stored != null && declared.cipher().isPlaintext(stored, form()) ? value(row) : null;
    } catch (IllegalStateException | IllegalArgumentException ex) {
      if (gate() != null) { // a converter may succeed at its next call, for a row without an index
        throw new LatchkeyException(String.valueOf(ex.getMessage()), "Correct the row.");
      }
      return null;
    }
  }

  private JdbcColumn<?> stored(String column, DataSource database) {
    JdbcColumn<?> stored = JdbcColumn.of(database, table, id.get(0), AnyType.class, column);
    for (String more : id.subList(1, id.size())) {
      stored = stored.withIdColumn(more, AnyType.class);
    }
    return stored;
  }

  private byte[] contexts(ResultSet row) throws SQLException {
    try {
      return rows.isEmpty() ? new byte[0] : StoredValues.contextsOf(cipher(row));
    } catch (IllegalArgumentException ex) {
      throw new LatchkeyException(
          "%s is bound to %s, which is null".formatted(this, declared.bindings().get(0)),
          "Assign it in this row.");
    }
  }

  private @Nullable Object value(ResultSet row) throws SQLException {
    byte[] stored = stored(row);
    return stored == null ? null : cipher(row).read(stored, form());
  }

  /** The columns that {@link #stored(ResultSet)} and {@link #cipher} read. */
  public Stream<String> columns() {
    return Stream.concat(Stream.of(name), rowColumns());
  }

  private Stream<String> rowColumns() {
    return rows.values().stream().map(Row::name).distinct();
  }

  public byte @Nullable [] stored(ResultSet row) throws SQLException {
    int position = row.findColumn(SqlName.of(name).name());
    if (form() == StoredForm.BYTES) {
      return row.getBytes(position);
    }
    String text = row.getString(position);
    return text == null ? null : text.getBytes(UTF_8);
  }

  /** The cipher of the current row, whose reading does not count as a use of a key. */
  public ValueCipher<Object> cipher(ResultSet row) throws SQLException {
    Map<String, @Nullable Object> values = new HashMap<>();
    for (String attribute : rows.keySet()) {
      Row column = requireNonNull(rows.get(attribute));
      values.put(
          attribute, column.reader.read(row, row.findColumn(SqlName.of(column.name).name())));
    }
    return declared.in(values::get).uncounted();
  }

  /** Whether its table is a query in parentheses, as with {@code @Subselect}. */
  public boolean isOfQuery() {
    return table.startsWith("(");
  }

  @Override
  public String toString() {
    return isOfQuery() ? declared.cipher().name() : table + "." + name;
  }
}
