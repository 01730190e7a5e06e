package dev.latchkey.datajdbc;

import static java.util.Objects.requireNonNull;

import dev.latchkey.LatchkeyException;
import dev.latchkey.fields.annotation.Encrypted;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption;
import dev.latchkey.fields.internal.mapping.DeclaredEncryption.Attribute;
import dev.latchkey.fields.internal.value.ColumnCiphers;
import dev.latchkey.fields.internal.value.Conventions;
import dev.latchkey.fields.internal.value.StoredForm;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.data.relational.core.mapping.AggregatePath;
import org.springframework.data.relational.core.mapping.RelationalPersistentProperty;

/** The encrypted attributes of aggregates, and the columns that store them. */
final class EncryptedProperties {

  private final Supplier<@Nullable ColumnCiphers> ciphers;
  private final Placement placement = new Placement();
  private final Map<AggregatePath, Map<AggregatePath, DeclaredEncryption>> rows =
      new ConcurrentHashMap<>();

  EncryptedProperties(Supplier<@Nullable ColumnCiphers> ciphers) {
    this.ciphers = ciphers;
  }

  /** Returns whether SQL may insert plaintext. */
  boolean acceptsSeeds() {
    ColumnCiphers available = ciphers.get();
    return available != null && available.plaintext().acceptsAll();
  }

  /** The encrypted attributes in the rows of an entity, and in rows that are joined with them. */
  Map<AggregatePath, DeclaredEncryption> inRow(AggregatePath entity) {
    return rows.computeIfAbsent(entity, path -> find(path, next -> !next.isMultiValued()));
  }

  /** The encrypted attributes in all tables of an aggregate. */
  Map<AggregatePath, DeclaredEncryption> inAggregate(AggregatePath root) {
    entities(root).forEach(placement::check);
    return inTables(root);
  }

  /** Returns the same attributes, without checking that they are in places that are supported. */
  Map<AggregatePath, DeclaredEncryption> inTables(AggregatePath root) {
    return find(root, next -> true);
  }

  private Map<AggregatePath, DeclaredEncryption> find(
      AggregatePath path, Predicate<AggregatePath> into) {
    Map<AggregatePath, DeclaredEncryption> found = new LinkedHashMap<>();
    for (RelationalPersistentProperty property : path.getRequiredLeafEntity()) {
      if (property.isAnnotationPresent(Encrypted.class)) {
        AggregatePath next = path.append(property);
        found.put(next, column(next));
      } else if (leadsOn(path, property) && into.test(path.append(property))) {
        found.putAll(find(path.append(property), into));
      }
    }
    return found;
  }

  /** An entity, followed by the entities and embedded objects that it contains. */
  static List<AggregatePath> entities(AggregatePath path) {
    List<AggregatePath> found = new ArrayList<>(List.of(path));
    for (RelationalPersistentProperty property : path.getRequiredLeafEntity()) {
      if (leadsOn(path, property)) {
        found.addAll(entities(path.append(property)));
      }
    }
    return found;
  }

  /** An entity may contain others of its class. */
  private static boolean leadsOn(AggregatePath path, RelationalPersistentProperty property) {
    return property.isEntity()
        && !property.isAssociation()
        && path.stream()
            .noneMatch(step -> !step.isRoot() && step.getRequiredLeafProperty().equals(property));
  }

  private DeclaredEncryption column(AggregatePath path) {
    RelationalPersistentProperty property = path.getRequiredLeafProperty();
    Encrypted annotation = property.getRequiredAnnotation(Encrypted.class);
    if (property.getType() != String.class && property.getType() != byte[].class) {
      throw new LatchkeyException(
          "%s cannot be encrypted: Spring Data JDBC encrypts String and byte[] only"
              .formatted(name(property)),
          "Change its type, or use JPA.");
    }
    ColumnCiphers available = ciphers.get();
    if (available == null) {
      throw new LatchkeyException(
          "%s cannot be encrypted: the application has no keysets".formatted(name(property)),
          ("Set latchkey.keysets.%s.template=AES256_GCM, and do not set latchkey.enabled=false."
                  + " To run a test without a store, set latchkey.store.type=memory.")
              .formatted(annotation.value()));
    }
    StoredForm form = property.getType() == String.class ? StoredForm.TEXT : StoredForm.BYTES;
    DeclaredEncryption declared =
        DeclaredEncryption.of(
            new Attribute(name(property), annotation, property.getType(), form, Conventions.JDBC),
            row(path).getRequiredLeafEntity().getTableName().getReference(),
            path.getColumnInfo().name().getReference(),
            available);
    if (!declared.boundTo().isEmpty() || DeclaredEncryption.hasIndex(annotation)) {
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
