package dev.latchkey.fields.internal.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.value.CiphertextCondition;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.RowErrors;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Searches a column for some values of a kind, without decrypting them. Of a table that is too
 * large to search, the first and the last rows are read.
 *
 * @param id the columns that identify a row; may be empty
 */
public record ColumnSample(String table, String name, List<String> id, StoredForm form) {

  private static final int SAMPLED = 200;

  /** The timeout of the query. Finding that no row matches reads the whole table. */
  private static final int TIMEOUT_SECONDS = 10;

  /** The beginnings of some values, and the timeout that limited them to the table's ends. */
  private record Heads(List<byte[]> values, @Nullable SQLException timeout) {}

  /** Returns the keys that some ciphertexts name. */
  public Set<Long> keys(Route route) throws SQLException {
    Set<Long> keys = new HashSet<>();
    for (byte[] each : heads(this::ciphertexts, route).values()) {
      keys.add(StoredForm.of(each, StoredForm.TEXT).keyId(each)); // bytes may have been given text
    }
    keys.remove(KeyIds.NONE);
    return keys;
  }

  /** Returns the keys that some blind indexes name. */
  Set<Long> keysOfIndexes(Route route) throws SQLException {
    Set<Long> keys = new HashSet<>();
    for (byte[] each : heads(_ -> Filter.ALL, route).values()) {
      if (each.length == StoredForm.INDEX_SIZE) { // the application's own hash has any first byte
        keys.add(KeyIds.ofPrefix(each));
      }
    }
    keys.remove(KeyIds.NONE);
    return keys;
  }

  /**
   * Returns whether the column has a value that is not a ciphertext of Latchkey.
   *
   * @throws SQLException also if the table is too large to search, and its ends have no such value
   */
  public boolean hasOtherValues(Route route) throws SQLException {
    Heads heads = heads(this::otherValues, route);
    boolean found = !heads.values().stream().allMatch(form::isCiphertext);
    if (!found && heads.timeout() != null) {
      throw heads.timeout();
    }
    return found;
  }

  private Filter ciphertexts(Syntax syntax) {
    return form == StoredForm.TEXT || syntax.comparesBytes()
        ? CiphertextCondition.of(name, form, syntax)
        : Filter.ALL;
  }

  private Filter otherValues(Syntax syntax) {
    Filter ciphertexts = CiphertextCondition.of(name, form, syntax);
    return Filter.of(
        "not (%s)".formatted(String.join(" and ", ciphertexts.conditions())),
        ciphertexts.parameters());
  }

  /** Selects only as much of a value as shows its key, since values can be large. */
  private Heads heads(Function<Syntax, Filter> kind, Route route) throws SQLException {
    Syntax syntax = route.read(Dialects::of);
    String head = "substring(%s, 1, %s)".formatted(name, StoredForm.LEAST_OVERHEAD);
    String all = "select %s from %s".formatted(syntax.comparesBytes() ? head : name, table);
    try {
      return new Heads(
          read("%s where %s is not null".formatted(all, name), kind.apply(syntax), route), null);
    } catch (SQLException ex) {
      if (!RowErrors.isTimeout(ex)) {
        throw ex;
      }
      return new Heads(ends(all, syntax, route), ex);
    }
  }

  private List<byte[]> ends(String all, Syntax syntax, Route route) throws SQLException {
    List<byte[]> values = read(all, Filter.ALL, route);
    if (!id.isEmpty()) {
      String last = "%s order by %s desc %s".formatted(all, id.getFirst(), syntax.limit(SAMPLED));
      values.addAll(read(last, Filter.ALL, route));
    }
    return values;
  }

  private List<byte[]> read(String query, Filter among, Route route) throws SQLException {
    return route.read(
        connection -> {
          List<byte[]> values = new ArrayList<>();
          new RowQueries(connection)
              .first(
                  query + among.appended(),
                  among.parameters(),
                  SAMPLED,
                  TIMEOUT_SECONDS,
                  row -> add(row, values));
          return values;
        });
  }

  private void add(ResultSet row, List<byte[]> values) throws SQLException {
    String text = form == StoredForm.TEXT ? row.getString(1) : null;
    byte[] stored = text == null ? row.getBytes(1) : text.getBytes(UTF_8);
    if (stored != null) {
      values.add(stored);
    }
  }
}
