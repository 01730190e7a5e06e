package dev.latchkey.fields.internal.rows;

import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.reencryption.internal.jdbc.JdbcColumnSql;
import dev.latchkey.reencryption.internal.jdbc.Pages;
import dev.latchkey.sql.internal.catalog.SqlName;
import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.catalog.TableIndex;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.syntax.Filter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Looks for rows with or without a usable index. Its conditions are ranges, which a database index
 * finds without reading the table.
 *
 * @param keys the keys by whose indexes a search looks; at least one
 * @param timeoutSeconds after which the database cancels a query
 */
public record IndexProbe(RowGroups<?> rows, Set<Long> keys, int timeoutSeconds)
    implements IndexCounts {

  /** How many rows one look reads through a database index, each perhaps from its own page. */
  private static final int LOOKUPS = 1_000;

  /**
   * The values without a usable index that one look has found.
   *
   * @param ids those of the first ciphertexts
   * @param isDense whether they were most of the rows that it has read
   * @param isWhole whether there are no others
   */
  public record Unindexed(
      long ciphertexts, List<String> ids, long plaintexts, boolean isDense, boolean isWhole) {

    /** Adds the look at another tenant. Density matters only where rows were left out. */
    public Unindexed plus(Unindexed other) {
      return new Unindexed(
          ciphertexts + other.ciphertexts,
          ids,
          plaintexts + other.plaintexts,
          (isDense && !isWhole) || (other.isDense && !other.isWhole),
          isWhole && other.isWhole);
    }

    /** Takes a further look unless this one has seen all, and returns the better one. */
    private Unindexed orElse(Supplier<Unindexed> look) {
      if (isWhole) {
        return this;
      }
      Unindexed next = look.get();
      return next.isWhole
          ? next
          : new Unindexed(
              Math.max(ciphertexts, next.ciphertexts),
              ciphertexts < next.ciphertexts ? next.ids : ids,
              Math.max(plaintexts, next.plaintexts),
              isDense || next.isDense,
              false);
    }
  }

  /**
   * Follows a database index to the rows without a blind index. If there is none, or if it leads to
   * many rows, as it does for an optional attribute, reads both ends of the table.
   *
   * @param most how many rows to read at one end
   * @param example receives a query for the key of a ciphertext that it has found
   */
  public Unindexed unindexed(int most, int named, Consumer<LongSupplier> example) {
    JdbcColumnSql<?> sql = rows.column().sql();
    Supplier<Unindexed> first = () -> look(rows, Filter.ALL, "", most, named, example);
    Unindexed seen =
        hasDatabaseIndex()
            ? look(rows, unusable(), "", LOOKUPS, named, example).orElse(first)
            : first.get();
    return sql.hasKey() ? seen.orElse(() -> last(most, named, example)) : seen;
  }

  /** The newest rows show only what the last writer did, so a finding there needs more rows. */
  private Unindexed last(int most, int named, Consumer<LongSupplier> example) {
    String order = rows.column().alongIndex().sql().id().descending();
    Unindexed newest = look(rows, Filter.ALL, order, LOOKUPS, named, example);
    return newest.isDense ? look(rows, Filter.ALL, order, most, named, example) : newest;
  }

  /** Whether a database index leads to all rows with a key, and to those without one. */
  boolean hasDatabaseIndex() {
    String name = SqlName.of(rows.column().sql().column()).name();
    return rows
        .column()
        .query("inspected", connection -> rows.column().entry(connection).indexes())
        .stream()
        .anyMatch(
            it ->
                it.filter() == null
                    && it.state() != TableIndex.State.INVALID
                    && name.equalsIgnoreCase(it.parts().get(0).column()));
  }

  private <I> Unindexed look(
      RowGroups<I> groups,
      Filter among,
      String order,
      int most,
      int named,
      Consumer<LongSupplier> example) {
    JdbcColumnSql<I> sql = groups.column().sql();
    Filter ciphertext = unusable().and(groups.with(RowGroups.Content.CIPHERTEXT));
    Filter plaintext = unusable().and(groups.with(RowGroups.Content.PLAINTEXT));
    List<String> ids = new ArrayList<>();
    long[] found = new long[3];
    query(
        syntax ->
            "select %s, case when 1 = 1%s then 1 when 1 = 1%s then 2 else 0 end as lk_kind from %s where not %s%s %s"
                .formatted(
                    sql.id(),
                    ciphertext.appended(),
                    plaintext.appended(),
                    sql.table(),
                    sql.id().missing(),
                    among.appended(),
                    order.isEmpty()
                        ? syntax.limitUnordered(most)
                        : "order by " + order + " " + syntax.limit(most)),
        ciphertext.and(plaintext).and(among),
        most,
        row -> {
          int kind = row.getInt("lk_kind");
          if (found[kind]++ < named && kind == 1) {
            I id = sql.id().read(row);
            ids.add(groups.text(id));
            example.accept(() -> keyOfValue(groups, id));
          }
        });
    boolean isDense = found[1] + found[2] > found[0];
    return new Unindexed(found[1], ids, found[2], isDense, LongStream.of(found).sum() < most);
  }

  private static <I> long keyOfValue(RowGroups<I> groups, I id) {
    Pages<I> row = Pages.withId(groups.column(), id, _ -> new byte[0]);
    Object value = row.hasNext() ? row.next().source() : null;
    if (value instanceof String text) {
      return StoredForm.TEXT.keyId(text.getBytes(StandardCharsets.UTF_8));
    }
    return value instanceof byte[] bytes ? StoredForm.BYTES.keyId(bytes) : KeyIds.NONE;
  }

  @Override
  public long countUnindexed(RowGroups.Content content, long most) {
    return count(unusable().and(rows.with(content)), most);
  }

  @Override
  public long countIndexed(long most) {
    return count(usable(), most);
  }

  private long count(Filter filter, long most) {
    AtomicLong count = new AtomicLong();
    query(
        syntax ->
            "select count(*) from (select 1 as x from %s where 1 = 1%s %s) first_rows"
                .formatted(
                    rows.column().sql().table(),
                    filter.appended(),
                    syntax.limitUnordered((int) Math.min(most, Integer.MAX_VALUE))),
        filter,
        1,
        row -> count.set(row.getLong(1)));
    return count.get();
  }

  private void query(
      Function<Syntax, String> sql, Filter parameters, int most, RowQueries.Visitor visitor) {
    rows.column()
        .query(
            "counted",
            connection -> {
              new RowQueries(connection)
                  .first(
                      sql.apply(Dialects.of(connection)),
                      parameters.parameters(),
                      most,
                      timeoutSeconds,
                      visitor);
              return true;
            });
  }

  /** Selects the rows whose index is null, or is in a gap between the keys. */
  private Filter unusable() {
    String gaps = " or (%1$s >= ? and %1$s < ?)".repeat(keys.size() - 1);
    return Filter.of(
        ("(%1$s is null or %1$s < ?" + gaps + " or %1$s >= ?)")
            .formatted(rows.column().sql().column()),
        bounds(keys));
  }

  /** Returns whether a row has the index of a key by which no search looks. */
  public boolean findsOtherKeys() {
    return count(namingNoneOf(keys, rows.column().sql().column()), 1) > 0;
  }

  /** The IDs of rows with a usable index. */
  public List<String> indexed(int most) {
    return ids(usable(), most);
  }

  private Filter usable() {
    return Filter.of(ranges(keys.size()).formatted(rows.column().sql().column()), bounds(keys));
  }

  /** Selects the rows whose index in a column names another key than these. */
  public static Filter namingNoneOf(Set<Long> keys, String column) {
    List<byte[]> bounds = new ArrayList<>(bounds(keys));
    bounds.add(0, prefix(0));
    bounds.add(prefix(1L << Integer.SIZE));
    return Filter.of(ranges(keys.size() + 1).formatted(column), bounds);
  }

  private static String ranges(int count) {
    return "(" + String.join(" or ", Collections.nCopies(count, "(%1$s >= ? and %1$s < ?)")) + ")";
  }

  private static List<byte[]> bounds(Set<Long> keys) {
    return keys.stream().sorted().flatMap(key -> Stream.of(prefix(key), prefix(key + 1))).toList();
  }

  /** The IDs of the first rows that a filter selects. */
  List<String> ids(Filter filter, int most) {
    JdbcColumnSql<?> sql = rows.column().sql();
    String query =
        "select %s from %s where not %s%s"
            .formatted(sql.id(), sql.table(), sql.id().missing(), filter.appended());
    return rows.ids(query, filter, most, timeoutSeconds);
  }

  /** The byte 1 and the ID. After the highest ID, the first byte is 2. */
  private static byte[] prefix(long key) {
    return ByteBuffer.allocate(5).put((byte) (1 + (key >> 32))).putInt((int) key).array();
  }
}
