package dev.latchkey.datajdbc;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.data.core.TypeInformation;
import org.springframework.data.jdbc.core.convert.Identifier;
import org.springframework.data.jdbc.core.convert.InsertSubject;
import org.springframework.data.jdbc.core.convert.JdbcConverter;
import org.springframework.data.relational.core.mapping.RelationalPersistentEntity;
import org.springframework.data.relational.core.mapping.RelationalPersistentProperty;
import org.springframework.data.relational.core.sql.SqlIdentifier;

/** Finds the rows that a {@code DataAccessStrategy} has written for one type of entity. */
record RowKeys(JdbcConverter converter, RelationalPersistentEntity<?> entity) {

  SqlIdentifier table() {
    return entity.getQualifiedTableName();
  }

  /**
   * Returns the values of the columns that select each row, as a statement needs them. The elements
   * of a set share them.
   *
   * @param arguments those of the write
   * @param generated what an insert has returned
   */
  List<Map<SqlIdentifier, @Nullable Object>> of(
      @Nullable Object[] arguments, @Nullable Object generated) {
    List<Map<SqlIdentifier, @Nullable Object>> keys = new ArrayList<>();
    if (arguments[0] instanceof List<?> batch && generated instanceof Object[] ids) {
      for (int i = 0; i < batch.size(); i++) {
        InsertSubject<?> row = (InsertSubject<?>) batch.get(i);
        keys.add(key(row.getInstance(), row.getIdentifier(), i < ids.length ? ids[i] : null));
      }
    } else {
      Identifier parent =
          arguments.length > 2 && arguments[2] instanceof Identifier it ? it : Identifier.empty();
      keys.add(key(requireNonNull(arguments[0]), parent, generated));
    }
    return keys.stream().filter(key -> !key.isEmpty()).distinct().toList();
  }

  private Map<SqlIdentifier, @Nullable Object> key(
      Object instance, Identifier parent, @Nullable Object generated) {
    Map<SqlIdentifier, @Nullable Object> key = new LinkedHashMap<>();
    RelationalPersistentProperty id = entity.getIdProperty();
    if (id == null) {
      parent.forEach((name, value, type) -> key.put(name, stored(value, type)));
    } else if (generated != null && !id.isEmbedded()) {
      key.put(id.getColumnName(), generated);
    } else {
      add(entity.getPropertyAccessor(instance).getProperty(id), id, "", key);
    }
    return key;
  }

  private void add(
      @Nullable Object value,
      RelationalPersistentProperty attribute,
      String prefix,
      Map<SqlIdentifier, @Nullable Object> key) {
    if (!attribute.isEmbedded()) {
      key.put(
          attribute.getColumnName().transform(prefix::concat),
          stored(value, converter.getColumnType(attribute)));
    } else if (value != null) {
      RelationalPersistentEntity<?> parts =
          converter.getMappingContext().getRequiredPersistentEntity(attribute);
      for (RelationalPersistentProperty part : parts) {
        Object inner = parts.getPropertyAccessor(value).getProperty(part);
        add(inner, part, prefix + attribute.getEmbeddedPrefix(), key);
      }
    }
  }

  private @Nullable Object stored(@Nullable Object value, Class<?> type) {
    return converter.writeValue(value, TypeInformation.of(type));
  }
}
