package dev.latchkey.jpa.internal;

import dev.latchkey.LatchkeyException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.hibernate.boot.model.relational.SqlStringGenerationContext;
import org.hibernate.mapping.BasicValue;
import org.hibernate.mapping.Column;
import org.hibernate.mapping.PersistentClass;
import org.hibernate.mapping.Property;

/** Refuses attributes that store the same column in different ways. */
final class SharedColumns {

  private final SqlStringGenerationContext names;
  private final Map<String, EncryptedAttribute> encrypted = new HashMap<>();

  /** The attributes that write plaintext, by column. */
  private final Map<String, String> plain = new LinkedHashMap<>();

  SharedColumns(SqlStringGenerationContext names) {
    this.names = names;
  }

  void add(Property attribute, PersistentClass entity) {
    if (!(attribute.getValue() instanceof BasicValue value
        && value.getColumn() instanceof Column column)) {
      return;
    }
    String name =
        folded(names.format(value.getTable().getQualifiedTableName()))
            + "."
            + folded(column.getQuotedName());
    EncryptedAttribute added = EncryptedAttributes.find(value);
    if (added != null) {
      // a table knows only the first attribute of a column, which may be one that only reads it
      Column stored = value.getTable().getColumn(column);
      if (stored != null && EncryptedAttributes.find(stored.getValue()) == null) {
        stored.setValue(value);
      }
      EncryptedAttribute other = encrypted.put(name, added);
      if (other != null && !other.isStoredLike(added)) {
        throw refusal(added, other.toString());
      }
    } else if (attribute.isInsertable() || attribute.isUpdatable()) {
      plain.put(name, entity.getJpaEntityName() + "." + attribute.getName());
    }
    if (encrypted.containsKey(name) && plain.containsKey(name)) {
      throw refusal(encrypted.get(name), plain.get(name));
    }
  }

  /** Names without quotes are the same in any case. */
  private static String folded(String name) {
    return name.matches("[^\"`\\[]*")
        ? name.toLowerCase(Locale.ROOT)
        : name.replaceAll("[\"`\\[\\]]", "");
  }

  private static LatchkeyException refusal(EncryptedAttribute attribute, String other) {
    return new LatchkeyException(
        "%s cannot be encrypted: %s has the same column, but another type or annotation"
            .formatted(attribute, other),
        "Declare both alike, or give each a column of its own.");
  }
}
