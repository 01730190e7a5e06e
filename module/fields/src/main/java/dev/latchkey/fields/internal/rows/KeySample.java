package dev.latchkey.fields.internal.rows;

import dev.latchkey.fields.internal.mapping.AttributeColumn;
import dev.latchkey.fields.internal.value.ColumnKeys;
import dev.latchkey.fields.internal.value.StoredForm;
import dev.latchkey.key.live.internal.KeysetRegistry;
import dev.latchkey.reencryption.internal.Route;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The column of an attribute's values or of its index, whose rows name keys.
 *
 * @param keysets those that may have its keys
 */
public record KeySample(AttributeColumn column, String name, List<String> keysets) {

  public static Stream<KeySample> of(AttributeColumn column) {
    List<String> names = column.declared().keysets().stream().map(ColumnKeys::keyset).toList();
    KeySample values = new KeySample(column, column.name(), names);
    AttributeColumn.Index index = column.index();
    return index == null
        ? Stream.of(values)
        : Stream.of(values, new KeySample(column, index.name(), List.of(index.index().keyset())));
  }

  /** Returns the keysets of an attribute's values and of its index. */
  public static List<String> keysetsOf(AttributeColumn column) {
    return of(column).flatMap(each -> each.keysets.stream()).toList();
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

  /** Returns the keys of some rows. */
  public Set<Long> sampledKeys(Route route) throws SQLException {
    return isIndex()
        ? new ColumnSample(column.table(), name, column.id(), StoredForm.BYTES).keysOfIndexes(route)
        : new ColumnSample(column.table(), name, column.id(), column.form()).keys(route);
  }

  @Override
  public String toString() {
    return column.table() + "." + name;
  }
}
