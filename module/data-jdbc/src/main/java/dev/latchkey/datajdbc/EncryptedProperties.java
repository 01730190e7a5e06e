package dev.latchkey.datajdbc;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.table.internal.DeclaredColumn;
import dev.latchkey.fields.table.internal.DeclaredColumn.Attribute;
import dev.latchkey.fields.value.internal.ColumnCiphers;
import dev.latchkey.fields.value.internal.Conventions;
import dev.latchkey.fields.value.internal.StoredForm;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.springframework.data.relational.core.mapping.AggregatePath;
import org.springframework.data.relational.core.mapping.RelationalPersistentProperty;

/** The encrypted attributes of aggregates, and the columns that store them. */
final class EncryptedProperties {

  private final Supplier<ColumnCiphers> ciphers;
  private final Map<AggregatePath, Map<AggregatePath, DeclaredColumn>> rows =
      new ConcurrentHashMap<>();

  EncryptedProperties(Supplier<ColumnCiphers> ciphers) {
    this.ciphers = ciphers;
  }

  /** The encrypted attributes in the rows of an entity, and in rows that are joined with them. */
  Map<AggregatePath, DeclaredColumn> inRow(AggregatePath entity) {
    return rows.computeIfAbsent(entity, path -> find(path, next -> !next.isMultiValued()));
  }

  /** The encrypted attributes in all tables of an aggregate. */
  Map<AggregatePath, DeclaredColumn> inAggregate(AggregatePath root) {
    return find(root, next -> true);
  }

  private Map<AggregatePath, DeclaredColumn> find(
      AggregatePath path, Predicate<AggregatePath> into) {
    Map<AggregatePath, DeclaredColumn> found = new LinkedHashMap<>();
    for (RelationalPersistentProperty property : path.getRequiredLeafEntity()) {
      AggregatePath next = path.append(property);
      if (property.isAnnotationPresent(Encrypted.class)) {
        found.put(next, column(next));
      } else if (next.isEntity() && into.test(next)) {
        found.putAll(find(next, into));
      }
    }
    return found;
  }

  private DeclaredColumn column(AggregatePath path) {
    RelationalPersistentProperty property = path.getRequiredLeafProperty();
    Encrypted annotation = property.getRequiredAnnotation(Encrypted.class);
    if (property.getType() != String.class && property.getType() != byte[].class) {
      throw new LatchkeyException(
          "%s cannot be encrypted: Spring Data JDBC encrypts String and byte[] only"
              .formatted(name(property)),
          "Change its type, or use JPA.");
    }
    StoredForm form = property.getType() == String.class ? StoredForm.TEXT : StoredForm.BYTES;
    DeclaredColumn declared =
        DeclaredColumn.of(
            new Attribute(name(property), annotation, property.getType(), form, Conventions.JDBC),
            row(path).getRequiredLeafEntity().getTableName().getReference(),
            path.getColumnInfo().name().getReference(),
            ciphers.get());
    if (!declared.boundTo().isEmpty() || !annotation.index().attribute().isEmpty()) {
      throw new LatchkeyException(
          "%s has a bindTo or an index, which Spring Data JDBC does not support"
              .formatted(name(property)),
          "Remove it. To search, store the values of a BlindIndex in an attribute of your own.");
    }
    return declared;
  }

  static String name(RelationalPersistentProperty property) {
    return property.getOwner().getType().getSimpleName() + "." + property.getName();
  }

  /** The entity in whose table an attribute is stored. */
  static AggregatePath row(AggregatePath attribute) {
    return requireNonNull(attribute.getParentPath().filter(path -> !path.isEmbedded()));
  }
}
