package dev.latchkey.fields.internal.rows;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.value.ColumnKeys;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.key.internal.KeyIds;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.reencryption.internal.Route;
import dev.latchkey.sql.internal.catalog.Syntax;
import dev.latchkey.sql.internal.dialect.Dialects;
import dev.latchkey.sql.internal.dialect.RowErrors;
import dev.latchkey.sql.internal.syntax.Filter;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The column of an attribute's values or of its index, whose rows name keys.
 *
 * @param keysets those that may have its keys
 */
public record KeySample(AttributeColumn column, String name, List<String> keysets) {

  private static final int SAMPLED = 200;

  /** The timeout of the query. Finding that no row is encrypted reads the whole table. */
  private static final int TIMEOUT_SECONDS = 10;

  public static Stream<KeySample> of(AttributeColumn column) {
    List<String> names = column.declared().keysets().stream().map(ColumnKeys::keyset).toList();
    KeySample values = new KeySample(column, column.name(), names);
    AttributeColumn.Index index = column.index();
    return index == null
        ? Stream.of(values)
        : Stream.of(values, new KeySample(column, index.name(), List.of(index.index().keyset())));
  }

  public KeysetRegistry registry() {
    return column.declared().keysets().get(0).registry();
  }

  /** Creates its keysets that do not exist yet, unless their checks fail. */
  public void createKeysets() {
    keysets.forEach(registry().absent()::create);
  }

  public boolean isIndex() {
    return !name.equals(column.name());
  }

  /** The keys of some rows. Of a table that is too large to search, the first and last are read. */
  public Set<Long> sampledKeys(Route route) throws SQLException {
    Syntax syntax = route.read(Dialects::of);
    String all = "select %s from %s".formatted(head(syntax), column.table());
    Filter condition =
        isText() ? CiphertextCondition.of(name, StoredForm.TEXT, syntax) : Filter.ALL;
    try {
      return keys("%s where %s is not null".formatted(all, name), condition, route);
    } catch (SQLException ex) {
      if (!RowErrors.isTimeout(ex)) {
        throw ex;
      }
    }
    Set<Long> keys = keys(all, Filter.ALL, route);
    if (!column.id().isEmpty()) {
      keys.addAll(
          keys(
              "%s order by %s desc %s".formatted(all, column.id().get(0), syntax.limit(SAMPLED)),
              Filter.ALL,
              route));
    }
    return keys;
  }

  /** Selects only as much of a value as shows its key, since values can be large. */
  private String head(Syntax syntax) {
    return syntax.comparesBytes() && !isIndex()
        ? "substring(%s, 1, %s)".formatted(name, StoredForm.LEAST_OVERHEAD)
        : name;
  }

  private Set<Long> keys(String query, Filter among, Route route) throws SQLException {
    return route.read(
        connection -> {
          Set<Long> keys = new HashSet<>();
          new RowQueries(connection)
              .first(
                  query + among.appended(),
                  among.parameters(),
                  SAMPLED,
                  TIMEOUT_SECONDS,
                  row -> keys.add(keyOf(row)));
          keys.remove(KeyIds.NONE);
          return keys;
        });
  }

  private long keyOf(ResultSet row) throws SQLException {
    String text = isText() ? row.getString(1) : null;
    byte[] stored = text == null ? row.getBytes(1) : text.getBytes(UTF_8);
    if (stored == null || (isIndex() && stored.length != StoredForm.INDEX_SIZE)) {
      return KeyIds.NONE; // a hash of the application's own code can begin with any byte
    }
    return isIndex() ? KeyIds.ofPrefix(stored) : column.form().keyId(stored);
  }

  private boolean isText() {
    return !isIndex() && column.form() == StoredForm.TEXT;
  }

  @Override
  public String toString() {
    return column.table() + "." + name;
  }
}
